/** One request on its way through a chain of services. Each card shows the calls of its own hop. */
import type { TraceEntry } from '../../../kernel/index';
import type { Arrow } from '../../display/details/arrows';
import type { Bar } from '../../display/details/attempts';
import type { Period, Seen, Watched } from '../../display/details/contract';
import { isWell } from '../../display/details/notes';
import { isCutOff } from '../../display/details/reach';
import { hasFailed, isAnswered, knownSinceUs, periodOf } from '../../display/details/sent';
import type { Slot, Slots } from '../../display/details/slots';
import { triesOf, type Parts, type Try } from '../../display/details/tries';
import type { Widget } from '../../display/details/widgets';
import { TRAFFIC_SOURCE } from '../../toolkit/kinds';
import { counted } from '../../wording/phrases';
import type { ServiceContext } from './context';
import { breakerOf, breakers, budgets, handshakes, plaintextArrows, retryOf } from './detail-guards';
import type { ServiceState } from './state';

type Service = Seen<ServiceState, ServiceContext['params']>;

/** The call of a client, and the tries of each hop below it. */
type Trip = { root: Try; hops: Try[][] };

/** In real seconds: so long the first request with an error stays after an input, and so long any other. */
const STAYS_SEC = { first: 10, other: 3 };
/** In real seconds: errors have stopped when requests have ended without one for so long. */
const CALM_SEC = 1;
/** The places of three servers along the edge of their card. */
const PLACES = { first: 0.33, all: 0.66 };

const endOf = ({ root }: Trip): number => root.bar.untilUs ?? 0;
const hasError = ({ hops }: Trip): boolean => hops.flat().some(hasFailed);

function choose(seen: Watched): Trip | undefined {
  const { world, nowUs, secondUs, troubleUs } = seen;
  const byRequest = new Map<number, Try[]>();
  for (const one of triesOf(seen, ({ role, request }) => role === 'request' && request > 0)) {
    const { request } = one.message;
    if (!byRequest.get(request)?.push(one)) byRequest.set(request, [one]);
  }
  const sources = world.nodes.filter(({ kind }) => kind === TRAFFIC_SOURCE).map(({ id }) => id);
  const inner = world.nodes.filter(({ params }) => params.controlPlane && !params.isEdge).map(({ id }) => id);
  const trips = [...byRequest.values()].flatMap(([root, ...rest]): Trip | [] => {
    if (!sources.includes(root.message.from) || inner.includes(root.message.to)) return [];
    const below = rest.filter(({ message }) => message.hops > root.message.hops);
    const depths = [...new Set(below.map(({ message }) => message.hops))];
    return { root, hops: depths.map((depth) => below.filter(({ message }) => message.hops === depth)) };
  });
  const asked = trips.find(({ root }) => root.message.request === seen.followed);
  if (asked) return asked;
  const ended = trips.filter(({ root }) => root.bar.end);
  // A break and its fix are the same run up to the first error.
  const isKnown =
    troubleUs !== null && troubleUs >= Math.max(nowUs - STAYS_SEC.first * secondUs, knownSinceUs(seen));
  const first = isKnown
    ? ended.find((trip) => trip.root.bar.fromUs >= troubleUs && hasError(trip))
    : undefined;
  const stepOf = (trip?: Trip): number => Math.floor((trip?.root.bar.fromUs ?? NaN) / secondUs);
  const sample = trips.filter((trip, i) => trip.root.bar.end && stepOf(trip) > stepOf(trips[i - 1]));
  // Budgets and breakers are drawn as they are now, so the request beside them must be new too.
  if (world.nodes.some((node) => breakerOf(node) ?? retryOf(node)?.settings.budget)) {
    const changesUs = world.nodes.map((node) => breakerOf(node)?.sinceUs ?? 0);
    const sinceUs = Math.max(sample.at(-1)?.root.bar.fromUs ?? 0, troubleUs ?? 0, ...changesUs);
    return ended.find(({ root }) => root.bar.fromUs >= sinceUs) ?? sample.at(-1);
  }
  const isNew = (trip: Trip): boolean => endOf(trip) > nowUs - STAYS_SEC.other * secondUs;
  const lastErrorUs = Math.max(0, ...ended.filter(hasError).map(endOf));
  const isOver = lastErrorUs < nowUs - CALM_SEC * secondUs;
  const recovered = isOver ? sample.findLast((trip) => endOf(trip) > lastErrorUs) : undefined;
  return (
    recovered ??
    first ??
    sample.findLast((trip) => isNew(trip) && hasError(trip)) ??
    sample.at(-1) ??
    ended.at(-1)
  );
}

/** All cards of one frame share their entries. */
const known = new WeakMap<readonly TraceEntry[], Trip | undefined>();

function tripOf(seen: Watched): Trip | undefined {
  if (!seen.shows.includes('hops')) return undefined;
  if (!known.has(seen.recent())) known.set(seen.recent(), choose(seen));
  return known.get(seen.recent());
}

export function followedTrip(seen: Watched): string | undefined {
  const trip = tripOf(seen);
  return trip && `request ${trip.root.message.request}`;
}

export function tripPeriod(seen: Watched): Period | undefined {
  const trip = tripOf(seen);
  return trip && periodOf(trip.root);
}

const isLost = ({ fate }: Try): boolean => fate === 'lost';

/** The name under which an instance is called: `pay` for `pay2`. */
function serviceOf(id: string, { world, named }: Watched): string {
  const called = world.nodes.flatMap(({ params: { downstream } }) =>
    typeof downstream === 'string' ? downstream : [],
  );
  return called.find((one) => named(one).some((member) => member.id === id)) ?? id;
}

function notesOf({ root, hops }: Trip, { node, named }: Watched): string[] {
  const last = hops.at(-1)?.at(-1) ?? root;
  const guard = named(last.bar.to).map(breakerOf).at(0);
  if (guard && guard.mode !== 'closed' && hasFailed(last) && isAnswered(last))
    return [`the breaker of ${last.bar.to} rejected the call`, 'rejected by a breaker'];
  if (hops.length > 0 && breakerOf(node)?.mode === 'open')
    return ['sent before the breaker opened', 'sent before it opened'];
  const deepest = hops.at(-1) ?? [];
  const [bad, good] = [deepest.filter(hasFailed), deepest.find(({ outcome }) => outcome === 'answer')?.bar];
  if (bad.length === 0) return [];
  const { to } = bad[0].bar;
  if (good) return [`${to} failed, the retry went to ${good.to}`, `${good.to} took the retry`];
  if (!bad.some(isAnswered)) return [`${to} did not respond`];
  if (retryOf(node)?.settings.budget)
    return hops.flat().some(({ bar }) => bar.try > 1)
      ? ['each retry has spent a token', 'retries spent tokens']
      : ['no whole token, so no retry', 'no token: no retry'];
  return bad.length === 1
    ? [`the error of ${to} goes all the way back`, `error from ${to}`]
    : ['each sidecar retries all calls below it', 'retries multiply'];
}

/** The servers at the end of the chain, with what each did for the request. */
function servers(seen: Watched, trip?: Trip): Slots {
  const slots = seen.members.map((server, column): Slot => {
    const calls = (trip?.hops.at(-1) ?? []).filter((one) => one.bar.to === server.id && !isLost(one));
    const [tile, errors] = [{ id: server.id, title: server.id, column }, calls.filter(hasFailed).length];
    if (!server.up || isCutOff(seen.world, server))
      return { ...tile, state: 'fault', note: [server.up ? 'cut off' : 'down'] };
    if (errors > 0)
      return { ...tile, state: 'stale', note: [errors > 1 ? `fails ${errors} times` : 'fails'] };
    if (!isWell(server))
      return { ...tile, state: 'fault', note: [server.params.failureRatio === 1 ? 'failing' : 'degraded'] };
    return calls.some(({ outcome }) => outcome)
      ? { ...tile, state: 'hit', note: ['responds'] }
      : { ...tile, state: 'dim' };
  });
  return { is: 'slots', slots, more: 0, columns: slots.length };
}

/** It is shown only on request. */
export function hops(seen: Service): Widget[] | null {
  if (!seen.shows.includes('hops')) return null;
  const trip = tripOf(seen);
  if (seen.params.downstream === '') return [servers(seen, trip)];
  const guards = [handshakes(seen), breakers(seen), budgets(seen)].find(({ length }) => length > 0) ?? [];
  // Several breakers fill the card. Its arrows still show the calls.
  return guards.length > 1 ? guards : [sidecarCalls(seen, trip), ...guards];
}

function sidecarCalls(seen: Service, trip?: Trip): Parts {
  const { node, members, secondUs } = seen;
  const retries = retryOf(node) !== undefined;
  const callees = seen.named(seen.params.downstream);
  const proxy = {
    says: [retries ? 'retries' : 'no retries'],
    isOff: !retries,
    isFront: trip?.root.bar.to === node.id,
    ...(callees.every(({ params }) => params.downstream === '') && { callees: callees.map(({ id }) => id) }),
  };
  const chart = { is: 'attempts', form: 'parts', proxy } as const;
  if (!trip || isLost(trip.root)) return { ...chart, spanUs: secondUs, rows: [] };
  const { root, hops: all } = trip;
  const own = all.flat().filter(({ message }) => members.some(({ id }) => id === message.from));
  const bars = own.map((one): Bar => {
    const { to, try: number } = one.bar;
    if (own.length > 3) return { ...one.bar, says: `attempt ${number}|${number}` };
    const callee = all.at(-1)?.includes(one) ? to : serviceOf(to, seen);
    return { ...one.bar, says: number === 1 ? `calls ${callee}` : callee === to ? `retry: ${to}` : 'retry' };
  });
  const said = {
    value: bars.length,
    says: bars.length === 1 ? 'call' : 'calls',
    stress: bars.length > 1 ? 'warns' : 'calm',
  } as const;
  const { fromUs, untilUs } = root.bar;
  const lanes = [{ name: serviceOf(node.id, seen), bars, said }];
  return {
    ...chart,
    spanUs: secondUs,
    rows: [
      {
        request: root.message.request,
        fromUs,
        untilUs,
        hasFailed: hasFailed(root),
        lanes,
        notes: notesOf(trip, seen),
      },
    ],
  };
}

/** The calls between two cards, and how they have ended. */
function pairOf([from, to]: readonly string[], tries: readonly Try[], first: string): Arrow[] {
  const responses = tries.filter(isAnswered);
  const errors = responses.filter(hasFailed).length;
  const call: Arrow = {
    from,
    to,
    text: tries.length > 1 ? counted(tries.length, 'call') : first,
    look: tries.length > 1 ? 'repeat' : 'asks',
  };
  if (responses.length === 0 && tries.some(({ outcome }) => !outcome)) return [call];
  if (responses.length === 0)
    return tries.every(isLost)
      ? [{ ...call, fate: 'lost' }]
      : [{ ...call, note: 'no response in time|no response' }];
  const back = { from: to, to: from };
  return errors < responses.length
    ? [call, { ...back, text: 'response', look: 'answers' }]
    : [call, { ...back, text: errors > 1 ? `${errors} errors` : 'error', look: 'wrong' }];
}

/** The service that the client has asked gives the arrows of all hops. */
export function tripArrows(seen: Watched): Arrow[] {
  const trip = tripOf(seen);
  if (trip?.root.bar.to !== seen.node.id) return seen.shows.includes('hops') ? plaintextArrows(seen) : [];
  const below = trip.hops.flatMap((tries): Arrow[] => {
    const [from, to] = [tries[0].message.from, tries[0].bar.to].map((id) => serviceOf(id, seen));
    const callees = seen.named(to);
    if (callees.some(({ params }) => params.downstream !== ''))
      return pairOf([from, to], tries, 'call').map((arrow, i) => ({
        ...arrow,
        across: 0.33 + 0.25 * i,
      }));
    return callees.flatMap(({ id }, i): Arrow | [] => {
      const calls = tries.filter(({ bar }) => bar.to === id);
      if (calls.length === 0) return [];
      const [across, isRetry] = [
        PLACES.first + (PLACES.all * i) / Math.max(3, callees.length),
        calls[0].bar.try > 1,
      ];
      if (calls.every(isLost)) return { from, to, across, text: 'call', look: 'asks', fate: 'lost' };
      if (calls.length > 1) return { from, to, across, text: counted(calls.length, 'call'), look: 'repeat' };
      if (isRetry) return { from, to, across, text: 'retry', look: 'repeat' };
      return hasFailed(calls[0])
        ? { from, to, across, text: 'call fails', look: 'wrong' }
        : { from, to, across, text: 'call', look: 'asks' };
    });
  });
  return [...pairOf([trip.root.message.from, seen.node.id], [trip.root], 'request'), ...below];
}
