/** The inside of a fan-out: a sample of its requests, each with the time that its parts took. */
import { policyName, policyStateOf } from '../../../kernel/kinds';
import { US_PER_MS } from '../../../kernel/time';
import { defineInside, type Seen } from '../../serving/insides/contract';
import { endingOf, sampledRequests, type Parts, type Try } from '../../serving/insides/tries';
import { counted, lasting } from '../../serving/phrases';
import type { HedgePolicyState } from '../../serving/policies/hedge/index';
import { FAN_OUT } from '../kinds';
import type { FanOutContext, FanOutState } from './index';

type FanOut = Seen<FanOutState, FanOutContext['params']>;
type Row = Parts['rows'][number];

const HEDGE = policyName<HedgePolicyState>('hedge');
const LANES = 4;
const SPAN_SEC = 1.2;
/** A part is late when it takes so many times as long as the middle one. */
const LATE = 2.5;

function rowOf(tries: readonly Try[], seen: FanOut): Row {
  const { request, sentAtUs: fromUs } = tries[0].message;
  const ending = endingOf(seen, request);
  const endUs = ending.untilUs ?? seen.nowUs;
  const parts = [...new Set(tries.map(({ message }) => message.call))].map((call) => {
    const bars = tries.filter(({ message }) => message.call === call).map(({ bar }) => bar);
    const tookUs = Math.max(...bars.map(({ untilUs = endUs }) => untilUs)) - fromUs;
    return { name: bars[0].to, bars, tookUs };
  });
  const byTime = parts.toSorted((a, b) => a.tookUs - b.tookUs);
  const [last, middle] = [byTime[byTime.length - 1], byTime[Math.floor((byTime.length - 1) / 2)]];
  const copy = last.bars.find((bar) => bar.try > 1 && bar.end === 'answer');
  const isLate = !copy && last.tookUs > LATE * middle.tookUs;
  const first = parts.slice(0, LANES);
  const shown = first.includes(last) ? first : [...first.slice(0, -1), last];
  const lanes = shown.map(({ name, bars }) => ({ name, bars, isLate: isLate && bars === last.bars }));
  const others = counted(parts.length - 1, 'part waits', 'parts wait');
  const notes = copy
    ? [
        `${last.name} was late, and ${copy.to} answered the copy`,
        `${copy.to} answered the copy`,
        `copy to ${copy.to}`,
      ]
    : isLate
      ? [`${others} for the one from ${last.name}`, `waits for ${last.name}`]
      : [];
  return { request, fromUs, ...ending, lanes, notes };
}

function requests(seen: FanOut): Parts {
  const { node, params, secondUs } = seen;
  const [holders = []] = seen.state.holders;
  const sample = sampledRequests(
    seen,
    ({ from }) => from === node.id,
    ({ to }, step) => !holders.includes(to) || to === holders[step % holders.length],
  );
  const delayUs = policyStateOf(node, 'part', HEDGE)?.hedging.delayUs;
  const afterUs = delayUs ?? params.hedgeDelayMs * US_PER_MS;
  const isOff = delayUs === undefined;
  const [after, copies] = [`after ${lasting(afterUs)}: a copy`, Math.round(seen.rate('copies'))];
  const says = isOff
    ? ['no copy for a late part', 'no copy']
    : [
        `${after} to another server, ${counted(copies, 'copy', 'copies')} a second`,
        `${after} to another server`,
        after,
      ];
  return {
    is: 'attempts',
    form: 'parts',
    spanUs: SPAN_SEC * secondUs,
    ...(params.replicas > 1 && Number.isFinite(afterUs) && { moment: { afterUs, says, isOff } }),
    rows: sample.map((tries) => rowOf(tries, seen)),
  };
}

export const inside = defineInside<FanOutState, FanOutContext['params']>({
  kind: FAN_OUT,
  head: ({ params: { parts, goodEnough, enough } }) => ({
    setting:
      goodEnough && enough < parts
        ? `an answer needs ${String(enough)} of ${String(parts)} parts`
        : `an answer needs ${parts > 1 ? 'all ' : ''}${counted(parts, 'part')}`,
  }),
  parts: { requests },
});
