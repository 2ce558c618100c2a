/** The parts of a service's inside that are about its calls: the window of its breaker, and the tries of each hop. */
import { policyName, policyStateOf } from '../../../kernel/index';
import { viewBreaker, type Breaker, type BreakerMode } from '../../../patterns/circuit-breaker/index';
import type { Seen } from '../insides/contract';
import type { Piece, Said } from '../insides/instruments';
import { hasFaultyLink, isWell, remark, type Remark } from '../insides/notes';
import { endingOf, sampledRequests, type Parts, type Try } from '../insides/tries';
import type { Vessel } from '../insides/vessel';
import { CIRCUIT_BREAKER } from '../kinds';
import { policyKey } from './dependencies';
import type { ServiceState } from './state';
import type { ServiceContext } from './context';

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
      ? { level: failuresInARow, says: `opens at ${failuresInARow} in a row` }
      : { level: failureRatio * limit, says: `opens at ${Math.round(100 * failureRatio)} % failed` };
  // The trial calls have a rule of their own.
  const isJudged = mode !== 'halfOpen' && limit >= callsNeeded;
  return { level: failed, limit, items, calls, state: MODES[mode], ...(isJudged && { mark }) };
}

function breakerNote({ params, named, world, node }: Service, to: string, mode: BreakerMode): Remark {
  if (mode === 'halfOpen') return remark('warns', 'a few trial calls go through');
  if (mode === 'closed' || mode === 'disabled') return remark('calm', 'calls go through');
  if (named(to).every((callee) => isWell(callee) && !hasFaultyLink(world, node, callee)))
    return remark('hurts', `it has not noticed that ${to} is well again`, 'still no calls');
  return remark(
    'warns',
    params.fallback
      ? 'no call waits: users get a fallback answer at once'
      : 'no call waits: each one is refused at once',
    'no call waits',
  );
}

/** Without a breaker it is shown only on request, as the place of one. */
export function breaker(seen: Service): Vessel | null {
  const {
    node,
    state: { dependencies },
    shows,
  } = seen;
  const guards = dependencies.flatMap((to) => {
    const guard = policyStateOf(node, policyKey(dependencies, to), CIRCUIT_BREAKER)?.breaker;
    return guard ? { to, guard } : [];
  });
  const shown = guards.find(({ guard }) => guard.mode !== 'closed') ?? guards.at(0);
  const place = { is: 'vessel', name: 'circuit breaker', holds: 'calls' } as const;
  if (shown)
    return { ...place, ...windowOf(shown.guard), note: breakerNote(seen, shown.to, shown.guard.mode) };
  const note = remark('calm', 'every call goes through');
  return shows.includes('breaker') ? { ...place, isOff: true, level: 0, limit: null, note } : null;
}

const RETRY = policyName<unknown>('retry');
/** The rows are drawn to the first of these scales that holds them all. */
const SPANS_SEC = [0.21, 0.3, 0.5, 1.8];

/** The name under which an instance is called: `pay` for `pay2`. */
function serviceOf(id: string, { world, named }: Service): string {
  const called = world.nodes.flatMap(({ params: { downstream } }) =>
    typeof downstream === 'string' ? downstream : [],
  );
  const name = called.find((one) => named(one).some((member) => member.id === id)) ?? id;
  return name;
}

function hopsOf(tries: readonly Try[], seen: Service): Parts['rows'][number] {
  const { request, sentAtUs: fromUs, hops: first } = tries[0].message;
  const depths = [...new Set(tries.map(({ message }) => message.hops))].filter((depth) => depth >= first);
  const wordsOf = ({ to, try: number }: Try['bar'], depth: number): string => {
    if (depth === depths.at(-1)) return `${number > 1 ? 'retry:' : 'calls'} ${to}`;
    return number > 1 ? 'retry' : `calls ${serviceOf(to, seen)}`;
  };
  const lanes = depths.map((depth) => {
    const bars = tries
      .filter(({ message }) => message.hops === depth)
      .map(({ bar }) => ({ ...bar, says: wordsOf(bar, depth) }));
    const stress = bars.length > 3 ? 'hurts' : 'warns';
    return {
      name: serviceOf(tries.find(({ message }) => message.hops === depth)?.message.from ?? '', seen),
      ...(seen.state.sidecar && { via: 'sidecar' }),
      bars,
      ...(bars.length > 1 && { said: { value: bars.length, says: 'calls', stress } as const }),
    };
  });
  const ending = endingOf(seen, request);
  const deepest = tries.filter(({ message }) => message.hops === depths.at(-1)).map(({ bar }) => bar);
  const [bad, good] = (['error', 'answer'] as const).map((how) => deepest.filter(({ end }) => end === how));
  const notes =
    bad.length === 0
      ? []
      : good.length > 0
        ? [`${bad[0].to} failed, the retry went to ${good[0].to}`, `${good[0].to} took the retry`]
        : bad.length === 1
          ? [`the error of ${bad[0].to} goes all the way back`, `error from ${bad[0].to}`]
          : ['each hop repeats all calls below it', 'retries multiply'];
  return { request, fromUs, ...ending, lanes, notes };
}

/** The calls that a request causes, from this service down: for the newest without an error, and the newest with one. It is shown only on request. */
export function hops(seen: Service): Parts | null {
  if (!seen.shows.includes('hops')) return null;
  const sample = sampledRequests(seen, ({ to, role }) => role === 'request' && to !== seen.node.id);
  const own = sample.map((tries) =>
    tries.slice(tries.findIndex(({ message }) => message.from === seen.node.id)),
  );
  const all = own
    .filter(([{ message }]) => message.from === seen.node.id)
    .map((tries) => hopsOf(tries, seen));
  const ended = all.filter(({ untilUs }) => untilUs !== undefined);
  const rows = [false, true].flatMap(
    (hasError) => ended.findLast(({ notes }) => notes.length > 0 === hasError) ?? [],
  );
  const longestUs = Math.max(0, ...rows.map(({ fromUs, untilUs = seen.nowUs }) => untilUs - fromUs));
  const spans = SPANS_SEC.map((sec) => sec * seen.secondUs);
  const { dependencies, sidecar } = seen.state;
  const retries = dependencies.some((to) => policyStateOf(seen.node, policyKey(dependencies, to), RETRY));
  const says = retries
    ? ['each sidecar proxy retries a failed call', 'sidecars retry']
    : ['sidecar proxies make all calls, but do not retry', 'no sidecar retries'];
  return {
    is: 'attempts',
    form: 'parts',
    spanUs: spans.find((us) => us >= longestUs) ?? Math.max(...spans),
    ...(sidecar && { defence: { says, isOff: !retries } }),
    rows,
  };
}
