/** The parts of a service's inside that are about its calls: the window of its breaker, and the tries of each hop. */
import { policyName, policyStateOf } from '../../../kernel/kinds';
import { viewBreaker, type Breaker, type BreakerMode } from '../../../patterns/circuit-breaker/index';
import type { Seen } from '../insides/contract';
import type { Piece, Said } from '../insides/instruments';
import { endingOf, sampledRequests, type Parts, type Try } from '../insides/tries';
import type { Vessel } from '../insides/vessel';
import { CIRCUIT_BREAKER } from '../kinds';
import { policyKey } from './dependencies';
import type { ServiceContext, ServiceState } from './state';

type Service = Seen<ServiceState, ServiceContext['params']>;

const MODES: Readonly<Record<BreakerMode, Said>> = {
  closed: { value: 'closed', says: '' },
  open: { value: 'open', says: '', stress: 'hurts' },
  halfOpen: { value: 'half-open', says: '', stress: 'warns' },
  forcedOpen: { value: 'held open', says: '', stress: 'hurts' },
  disabled: { value: 'disabled', says: '', stress: 'warns' },
};
const MOST_CALLS = 40;

function windowOf(guard: Breaker): Omit<Vessel, 'is' | 'name' | 'holds'> {
  const { mode, slots, calls, failed, slow, callsNeeded } = viewBreaker(guard);
  const { tripRule, failureRatio, failuresInARow } = guard.settings;
  const limit = Math.max(1, guard.window.kind === 'count' ? slots.length : Math.max(calls, callsNeeded));
  const items = Array.from({ length: Math.min(calls, MOST_CALLS) }, (_, id): Piece => {
    if (id < failed) return { id, text: '', look: 'failed' };
    return { id, text: '', look: id < Math.max(failed, slow) ? 'repeat' : 'answers' };
  });
  const mark =
    tripRule === 'consecutive'
      ? { level: failuresInARow, says: `opens at ${String(failuresInARow)} in a row` }
      : { level: failureRatio * limit, says: `opens at ${String(Math.round(100 * failureRatio))} % failed` };
  // The trial calls have a rule of their own.
  const isJudged = mode !== 'halfOpen' && limit >= callsNeeded;
  return { level: failed, limit, items, calls, state: MODES[mode], ...(isJudged && { mark }) };
}

/** Without a breaker it is shown only on request, as the place of one. */
export function breaker({ node, state: { dependencies }, shows }: Service): Vessel | null {
  const guards = dependencies.flatMap(
    (to) => policyStateOf(node, policyKey(dependencies, to), CIRCUIT_BREAKER)?.breaker ?? [],
  );
  const guard = guards.find(({ mode }) => mode !== 'closed') ?? guards.at(0);
  const place = { is: 'vessel', name: 'circuit breaker', holds: 'calls' } as const;
  if (guard) return { ...place, ...windowOf(guard) };
  return shows.includes('breaker') ? { ...place, isOff: true, level: 0, limit: null } : null;
}

const RETRY = policyName<unknown>('retry');
/** The rows are drawn to the first of these scales that holds them all. */
const SPANS_SEC = [0.4, 1.6];

function hopsOf(tries: readonly Try[], seen: Service): Parts['rows'][number] {
  const { request, sentAtUs: fromUs, hops: first } = tries[0].message;
  const depths = [...new Set(tries.map(({ message }) => message.hops))].filter((depth) => depth >= first);
  const lanes = depths.map((depth) => {
    const bars = tries.filter(({ message }) => message.hops === depth).map(({ bar }) => bar);
    const stress = bars.length > 3 ? 'hurts' : bars.length > 1 ? 'warns' : 'calm';
    return {
      name: bars.every(({ to }) => to === bars[0].to) ? bars[0].to : bars[0].to.replace(/\d+$/, ''),
      bars,
      said: { value: bars.length, says: 'calls', stress } as const,
    };
  });
  const ending = endingOf(seen, request);
  const deepest = tries.filter(({ message }) => message.hops === depths.at(-1)).map(({ bar }) => bar);
  const [bad, good] = (['error', 'answer'] as const).map((how) => deepest.filter(({ end }) => end === how));
  const notes =
    bad.length !== 1
      ? []
      : good.length > 0
        ? [`${bad[0].to} failed, ${good[0].to} answered the retry`, `${good[0].to} took the retry`, 'retried']
        : [`error from ${bad[0].to}`];
  return { request, fromUs, ...ending, lanes, notes };
}

/** The calls that a request causes, from this service down. It is shown only on request. */
export function hops(seen: Service): Parts | null {
  if (!seen.shows.includes('hops')) return null;
  const sample = sampledRequests(seen, ({ to, role }) => role === 'request' && to !== seen.node.id);
  const own = sample.map((tries) =>
    tries.slice(tries.findIndex(({ message }) => message.from === seen.node.id)),
  );
  const rows = own
    .filter(([{ message }]) => message.from === seen.node.id)
    .map((tries) => hopsOf(tries, seen));
  const longestUs = Math.max(0, ...rows.map(({ fromUs, untilUs = seen.nowUs }) => untilUs - fromUs));
  const spans = SPANS_SEC.map((sec) => sec * seen.secondUs);
  const { dependencies, sidecar } = seen.state;
  const retries = dependencies.some((to) => policyStateOf(seen.node, policyKey(dependencies, to), RETRY));
  return {
    is: 'attempts',
    form: 'parts',
    spanUs: spans.find((us) => us >= longestUs) ?? Math.max(...spans),
    ...(sidecar && !retries && { lacks: 'the sidecars do not retry' }),
    rows,
  };
}
