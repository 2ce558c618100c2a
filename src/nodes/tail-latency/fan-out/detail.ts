/** The detail view of a fan-out: a sample of its requests, each with the time that its parts took. */
import { policyName, policyStateOf } from '../../../kernel/index';
import type { Bar } from '../../serving/details/attempts';
import { defineDetail, type Seen } from '../../serving/details/contract';
import { NO_NUMBER } from '../../serving/details/notes';
import { sampledRequests, triesOf, type Parts, type Try } from '../../serving/details/tries';
import { counted } from '../../serving/phrases';
import type { HedgePolicyState } from '../../serving/policies/hedge/index';
import { FAN_OUT } from '../kinds';
import type { FanOutContext } from './index';
import type { FanOutState } from './state';

type FanOut = Seen<FanOutState, FanOutContext['params']>;
type Row = Parts['rows'][number];

const HEDGE = policyName<HedgePolicyState>('hedge');
const LANES = 4;
const SPAN_SEC = 1.2;
/** A part is late when it takes so many times as long as the middle one. */
const LATE = 2.5;

function notesOf(parts: readonly Bar[][], last: readonly Bar[], isLate: boolean): string[] {
  const copied = parts.filter(({ length }) => length > 1);
  const wasted = copied.filter(([first]) => first.end === 'answer').length;
  if (wasted > 0)
    return [
      `${counted(wasted, 'hedge was', 'hedges were')} wasted work`,
      counted(wasted, 'wasted hedge', 'wasted hedges'),
    ];
  const copy = last.find((bar) => bar.try > 1 && bar.end === 'answer');
  if (copy) return [`${last[0].to} was late, ${copy.to} served the hedge`, `${copy.to} served the hedge`];
  return isLate ? [`the response had to wait for ${last[0].to}`, `${last[0].to} was late`] : [];
}

/** @param asked the try of its user */
function rowOf(tries: readonly Try[], asked: Bar, nowUs: number): Row {
  const { fromUs, untilUs, end } = asked;
  const tookUs = (bars: readonly Bar[]): number =>
    Math.max(...bars.map((bar) => bar.untilUs ?? nowUs)) - bars[0].fromUs;
  const parts = [...new Set(tries.map(({ message }) => message.call))].map((call) =>
    tries.filter(({ message }) => message.call === call).map(({ bar }) => bar),
  );
  const byTime = parts.toSorted((a, b) => tookUs(a) - tookUs(b));
  const [last, middle] = [byTime[byTime.length - 1], byTime[Math.floor((byTime.length - 1) / 2)]];
  const isLate = last.length === 1 && tookUs(last) > LATE * tookUs(middle);
  const first = parts.slice(0, LANES);
  const shown = first.includes(last) ? first : [...first.slice(0, -1), last];
  const lanes = shown.flat().map((bar) => ({
    name: bar.to,
    bars: [
      bar.try > 1
        ? { ...bar, says: bar.end === 'cancelled' ? 'wasted hedge' : 'hedge' }
        : bar.end === 'cancelled'
          ? { ...bar, says: 'cancelled' }
          : isLate && bar === last[0] && bar.end !== 'answer'
            ? { ...bar, says: end === undefined ? 'still pending' : 'no response' }
            : bar,
    ],
    isLate: isLate && bar === last[0],
  }));
  const hasFailed = end !== undefined && end !== 'answer';
  return {
    request: tries[0].message.request,
    fromUs,
    untilUs,
    hasFailed,
    lanes,
    notes: notesOf(parts, last, isLate),
  };
}

function requests(seen: FanOut): Parts {
  const { node, params, secondUs, nowUs } = seen;
  const [holders = []] = seen.state.holders;
  const sample = sampledRequests(
    seen,
    ({ from }) => from === node.id,
    ({ to }, step) => !holders.includes(to) || to === holders[step % holders.length],
    // Each row has a sentence, which takes a second to read, also while a lesson step hurries.
    2 * secondUs,
  );
  const users = triesOf(
    seen,
    ({ to, request }) => to === node.id && sample.some(([{ message }]) => message.request === request),
  );
  const rows = sample.flatMap((tries) => {
    const user = users.find(({ message }) => message.request === tries[0].message.request);
    return user ? rowOf(tries, user.bar, nowUs) : [];
  });
  const { deadlineUs = 0, sentAtUs = 0 } = users.at(-1)?.message ?? {};
  const limitUs =
    deadlineUs > 0 && deadlineUs - sentAtUs < SPAN_SEC * secondUs ? deadlineUs - sentAtUs : undefined;
  const spanUs = limitUs === undefined ? SPAN_SEC * secondUs : 1.1 * limitUs;
  const isOff = !policyStateOf(node, 'part', HEDGE);
  const says = isOff
    ? ['no hedging: each shard is queried on one replica only', 'no hedging']
    : ['hedging: a late shard is also queried on a second replica', 'hedging'];
  const old = rows.filter(({ fromUs }) => fromUs <= nowUs - spanUs);
  return {
    is: 'attempts',
    form: 'parts',
    spanUs,
    limitUs,
    ...(params.replicas > 1 && { defence: { says, isOff } }),
    rows: old.length > 0 ? old : rows,
    ...(rows.length === 0 &&
      seen.troubleUs !== null &&
      seen.count('asked', 2 * secondUs) === 0 && { missing: 'No request arrives' }),
  };
}

export const detail = defineDetail<FanOutState, FanOutContext['params']>({
  kind: FAN_OUT,
  head: ({ params: { parts, goodEnough, enough } }) => ({
    setting:
      goodEnough && enough < parts
        ? `aggregator: needs ${enough} of ${parts} shards`
        : `aggregator: needs ${parts > 1 ? 'all ' : ''}${counted(parts, 'shard')}`,
    said: NO_NUMBER,
  }),
  parts: { requests },
});
