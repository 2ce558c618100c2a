/** The detail view of a fan-out: a sample of its requests, each with the time that its parts took. */
import { policyName, policyStateOf, stateOf, type Message } from '../../../kernel/index';
import type { Copy } from '../../../patterns/tail-tolerance/index';
import { barOf, type Bar } from '../../display/details/attempts';
import { defineDetail, type Watched } from '../../display/details/contract';
import { NO_NUMBER } from '../../display/details/notes';
import { heldUs, sentOf, tripOf, unservedRequest } from '../../display/details/sent';
import { sampledRequests, type Defence, type Parts, type Try } from '../../display/details/tries';
import { counted } from '../../wording/phrases';
import type { HedgePolicyState } from '../../toolkit/policies/hedge/index';
import { FAN_OUT } from '../kinds';
import type { PartRequest } from '../messages';
import type { FanOutContext } from './index';
import type { FanOutState } from './state';

type FanOut = Watched<FanOutContext['params']>;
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

/** A tied request ends when the other replica's cancellation reaches it, unless it has started too. */
function withTies(row: Row, tries: readonly Try[], seen: FanOut): Row {
  if (!(tries[0].message as PartRequest).body?.tied) return row;
  const notices = sentOf(seen).filter(({ message }) => message.type === 'begun');
  const tiedBar = (bar: Bar): Bar => {
    const request = tries.find((one) => one.bar.to === bar.to && one.bar.try === bar.try)?.message;
    const own = notices.filter(({ message }) => (message.body as Copy).call === request?.call);
    const order = own.findIndex(({ message }) => message.from === bar.to);
    if (order >= 0) return { ...bar, says: order === 0 ? 'starts first' : 'starts too' };
    const notice = own.at(0);
    if (notice?.arrivedUs === undefined) return { ...bar, says: 'not started' };
    const untilUs = Math.min(bar.untilUs ?? Infinity, Math.max(bar.fromUs, notice.arrivedUs));
    return { ...bar, untilUs, end: 'cancelled', says: `cancelled by ${notice.message.from}|cancelled` };
  };
  const lanes = row.lanes.map((lane) => ({ ...lane, bars: lane.bars.map(tiedBar) }));
  return { ...row, lanes, isTied: true, notes: [] };
}

/** A successful response can lack shards. Their calls are cancelled when the response is sent. */
function withMissingShards(row: Row, tries: readonly Try[], response?: Message): Row {
  if (response?.status !== 'degraded') return row;
  const untilUs = response.sentAtUs;
  const isInTime = (bar: Bar): boolean => bar.end === 'answer' && (bar.untilUs ?? Infinity) <= untilUs;
  const served = tries.filter(({ bar }) => isInTime(bar));
  const missing = tries.filter(({ message }) => served.every((one) => one.message.call !== message.call));
  if (missing.length === 0) return row;
  const lanes = row.lanes.map(({ name, bars }): Row['lanes'][number] => {
    const [bar] = bars;
    const isMissing = !isInTime(bar) && missing.some((one) => one.bar.to === name);
    return { name, bars: isMissing ? [{ ...bar, untilUs, end: 'cancelled', says: 'left out' }] : bars };
  });
  const shards = `${served.length} of ${tries.filter(({ bar }) => bar.try === 1).length} shards`;
  return { ...row, lanes, notes: [`${shards}, without ${missing[0].bar.to}`, shards] };
}

function defenceOf({
  node,
  params: { tied, goodEnough, enough, deadlineMs, parts, replicas },
}: FanOut): Defence | undefined {
  const hedges = replicas > 1 && Boolean(policyStateOf(node, 'part', HEDGE));
  if (hedges && tied)
    return { says: ['tied: the first to start cancels the other', 'tied requests'], isOff: false };
  if (hedges)
    return { says: ['hedging: a late shard is also queried on a second replica', 'hedging'], isOff: false };
  if (goodEnough && enough < parts)
    return {
      says: [
        `partial results: the fastest ${enough} shards ${deadlineMs > 0 ? `after ${deadlineMs} ms` : 'as a fallback'}`,
        `fallback: the fastest ${enough} shards`,
        'partial results',
      ],
      isOff: false,
    };
  if (replicas === 1) return undefined;
  return { says: ['no hedging: each shard is queried on one replica only', 'no hedging'], isOff: true };
}

/** While no request gets here, the card follows one that is lost on its way. */
function lostRow(seen: FanOut): Row | undefined {
  const { id } = seen.node;
  const callers = sentOf(seen).flatMap(({ message }) =>
    message.to === id && message.role === 'request' ? message.from : [],
  );
  const sent = unservedRequest(seen, [...new Set(callers)]);
  if (sent?.fate !== 'lost') return undefined;
  const [bar, { request, from }] = [barOf(sent), sent.message];
  const { fromUs, untilUs, end } = bar;
  const lanes = [{ name: from, bars: [bar] }];
  return { request, fromUs, untilUs, hasFailed: end !== undefined, lanes, notes: [`it never reached ${id}`] };
}

function requests(seen: FanOut): Parts {
  const { node, secondUs, nowUs } = seen;
  const [holders = []] = stateOf(node, FAN_OUT)?.holders ?? [];
  const sample = sampledRequests(
    seen,
    ({ from }) => from === node.id,
    ({ to }, step) => !holders.includes(to) || to === holders.at(step % holders.length),
    // Each row has a sentence, which takes a second to read, also while a lesson step hurries.
    heldUs(seen, 2),
    seen.troubleUs ?? 0,
  );
  const users = sample.map(([first]) => tripOf(seen, first).find(({ message }) => message.to === node.id));
  const rows = sample.flatMap((tries, i) => {
    const user = users[i];
    if (!user) return [];
    return withMissingShards(
      withTies(rowOf(tries, barOf(user), nowUs), tries, seen),
      tries,
      user.reply?.message,
    );
  });
  const { deadlineUs = 0, sentAtUs = 0 } = users.at(-1)?.message ?? {};
  const limitUs =
    deadlineUs > 0 && deadlineUs - sentAtUs < SPAN_SEC * secondUs ? deadlineUs - sentAtUs : undefined;
  const spanUs = limitUs === undefined ? SPAN_SEC * secondUs : 1.1 * limitUs;
  const old = rows.filter(({ fromUs, request }) => fromUs <= nowUs - spanUs || request === seen.followed);
  const lost = lostRow(seen);
  const shown = lost ? [lost] : old.length > 0 ? old : rows;
  // Rows from before the latest input do not stay beside later ones.
  const since = shown.filter(({ untilUs = nowUs }) => untilUs >= (seen.troubleUs ?? 0));
  return {
    is: 'attempts',
    form: 'parts',
    spanUs,
    limitUs,
    defence: defenceOf(seen),
    rows: since.length > 0 ? since : shown,
    ...(shown.length === 0 &&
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
  period: (seen) => requests(seen).rows.at(-1),
});
