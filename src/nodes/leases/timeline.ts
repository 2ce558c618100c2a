/** What an observer knows of leases: those that a lock service has granted, and those that a holder believes in. */
import { diskOf, US_PER_MS } from '../../kernel/index';
import type { LifecycleEntry, Message, StateChange, SeenNode } from '../../kernel/index';
import { majorityOf, type Grant, type Lease as Believed } from '../../patterns/lease/index';
import type { Watched } from '../display/details/contract';
import type { Lease, LeaseSpan } from '../display/details/lease';
import { entriesOf } from '../display/details/own-entries';
import { PRESENT_SEC } from '../display/details/sent';
import { trueTimeUs } from '../display/details/times';
import { FENCED_STORAGE, LEASE_CANDIDATE, LOCK_CLIENT, LOCK_SERVICE } from './kinds';
import type { LockRequest } from './messages';

export type Granted = {
  holder: string;
  token: number;
  fromUs: number;
  untilUs: number;
  isRenewed: boolean;
  /** It was ended before its time. */
  isCut: boolean;
};

/** A case stays in sight for so many real seconds after its end. */
const CASE_SEC = 6;
/** The picture never reaches further back than so many lengths of a lease, unless it waits at a case. */
const LENGTHS_KEPT = 3;

/** A case that has ended before this time is out of sight. */
export function casesFromUs({ nowUs, secondUs, isFreePlay }: Watched): number {
  return nowUs - (isFreePlay ? PRESENT_SEC : CASE_SEC) * secondUs;
}

function goesDown(entry: unknown): boolean {
  return ['crashes', 'dies', 'leaves'].includes((entry as LifecycleEntry).change);
}

/** The leases of a lock service, the oldest first. */
export function grantedBy(server: SeenNode, { recent, nowUs }: Watched): Granted[] {
  const [all, ttls] = [[] as Granted[], new Map<string, number>()];
  const cut = (atUs: number): void => {
    const last = all.at(-1);
    if (last && last.untilUs > atUs + 1) Object.assign(last, { untilUs: atUs, isCut: true });
  };
  const hold = (holder: string, token: number, atUs: number, untilUs: number): Granted => {
    const last = all.at(-1);
    if (last?.holder === holder && last.token === token) return Object.assign(last, { untilUs });
    cut(atUs);
    all.push({ holder, token, fromUs: atUs, untilUs, isRenewed: false, isCut: false });
    return all[all.length - 1];
  };
  for (const { kind, subject, atUs } of entriesOf(server, recent)) {
    // A lock service writes a note only when a lock ends.
    if (kind === 'log' || (kind === 'node' && server.params.forgets === true && goesDown(subject))) cut(atUs);
    if (kind !== 'send' && kind !== 'deliver') continue;
    const { role, type, from, to, body } = subject as Message;
    if (role === 'request' && type !== 'unlock') ttls.set(from, (body as LockRequest | null)?.ttlMs ?? 0);
    if (role !== 'reply') continue;
    const { granted, token = 0, freed } = (body ?? {}) as Partial<Grant & { freed: boolean }>;
    if (freed) cut(atUs);
    if (!granted) continue;
    const held = hold(to, token, atUs, atUs + ((ttls.get(to) ?? 0) * US_PER_MS) / server.clockRate);
    if (type === 'renew') held.isRenewed = true;
  }
  const lock = [...(diskOf(server, LOCK_SERVICE)?.locks.values() ?? [])].at(0);
  if (lock && (server.up || server.params.forgets !== true)) {
    const fromUs = all.at(-1)?.untilUs ?? recent().at(0)?.atUs ?? nowUs;
    hold(lock.owner.split('#')[0], lock.token, Math.min(fromUs, nowUs), trueTimeUs(server, lock.untilUs));
  }
  return all;
}

export function holdersIn({ world }: Watched): SeenNode[] {
  return world.nodes.filter(
    ({ kind, present }) => present && (kind === LOCK_CLIENT || kind === LEASE_CANDIDATE),
  );
}

/** Independent lock servers count on their own, so a holder that asks several gets no token. */
export function asksSeveralServers(seen: Watched): boolean {
  return holdersIn(seen).some(
    ({ params }) => seen.named(String(params.locks)).filter(({ present }) => present).length > 1,
  );
}

/** Among leaders, tokens matter only when a storage checks them. */
export function showsTokens(seen: Watched): boolean {
  if (asksSeveralServers(seen)) return false;
  const { nodes } = seen.world;
  const isChecked = nodes.some(
    ({ kind, params }) => kind === FENCED_STORAGE && params.ignoresTokens !== true,
  );
  return isChecked || !nodes.some(({ kind }) => kind === LEASE_CANDIDATE);
}

/** A row for each holder that the card stands for. */
export function forEach<P>(seen: Watched<P>, rowOf: (one: Watched<P>) => Lease): Lease {
  if (seen.members.length < 2) return rowOf(seen);
  const [first, ...others] = seen.members.map((node): Lease => ({
    ...rowOf({ ...seen, node, params: node.params as P }),
    name: node.id,
    ...(!node.up && { idle: 'is down' }),
  }));
  return { ...first, others };
}

/** The widget with those spans that can be in sight. In free play it waits at no case, so it always shows now. */
export function leaseOf(seen: Watched, lease: Omit<Lease, 'is' | 'group' | 'lastsUs'>): Lease {
  const lastsUs = Math.max(1, ...holdersIn(seen).map(({ params }) => Number(params.ttlMs))) * US_PER_MS;
  const sinceUs = seen.nowUs - LENGTHS_KEPT * lastsUs - CASE_SEC * seen.secondUs;
  const hasTokens = showsTokens(seen);
  const spans = lease.spans
    .filter(({ untilUs }) => untilUs > sinceUs)
    .map((span) => (hasTokens ? span : { ...span, token: undefined }));
  const followed = seen.isFreePlay ? undefined : lease.followed;
  return { ...lease, is: 'lease', group: 'leases', lastsUs, spans, followed };
}

type Belief = Pick<LeaseSpan, 'token' | 'fromUs' | 'untilUs'> & { isOpen: boolean; hasRunOut?: boolean };

/** The times in which a node was in the state of a holder. @param lease null while the node is down */
function heldBy({ node, recent, nowUs }: Watched, lease: Believed | null): Belief[] {
  const all: Belief[] = [];
  const knownUs = recent().at(0)?.atUs ?? 0;
  for (const { kind, subject, atUs } of entriesOf(node, recent)) {
    if (kind !== 'mode' && kind !== 'node') continue;
    const change = kind === 'mode' ? (subject as { change: StateChange }).change : null;
    if (!change && !goesDown(subject)) continue;
    const { from, to, epoch, event }: Partial<StateChange> = change ?? {};
    if (from === 'holding' && all.length === 0) all.push({ fromUs: knownUs, untilUs: nowUs, isOpen: true });
    const last = all.at(-1);
    if (last?.isOpen && to !== 'holding')
      Object.assign(last, { untilUs: atUs, isOpen: false, hasRunOut: event === 'runOut' });
    if (to === 'holding' && !last?.isOpen)
      all.push({ token: epoch, fromUs: atUs, untilUs: nowUs, isOpen: true });
  }
  const over = all.filter(({ isOpen }) => !isOpen);
  if (lease?.mode !== 'holding') return over;
  const untilUs = Math.max(nowUs, trueTimeUs(node, lease.trustedUntilUs));
  return [...over, { token: lease.token ?? undefined, fromUs: node.stateSinceUs, untilUs, isOpen: true }];
}

/** What a holder says while it is right, and when it is wrong; each from the longest to the shortest. */
export type BeliefWords = { holds: readonly string[]; stale: readonly string[]; past: readonly string[] };

/** A belief is true while a majority of the lock services has a lease for it. */
export function beliefsOf(
  seen: Watched,
  lease: Believed | null,
  words: BeliefWords,
): Pick<Lease, 'side' | 'spans' | 'followed'> {
  const { node, world, nowUs } = seen;
  const services = world.nodes.filter(({ kind, present }) => present && kind === LOCK_SERVICE);
  const named = services.filter(({ id }) => id === node.params.locks);
  const truths = (named.length > 0 ? named : services).map((server) =>
    grantedBy(server, seen).filter(({ holder }) => holder === node.id),
  );
  const spans = heldBy(seen, lease).map(({ isOpen, hasRunOut, ...span }): LeaseSpan => {
    const [{ fromUs }, toUs] = [span, Math.min(nowUs, span.untilUs)];
    const unknownUs = isOpen || truths.length > 1 ? fromUs : toUs;
    const ends = truths.map((all) => all.findLast((one) => one.fromUs <= toUs)?.untilUs ?? unknownUs);
    const trueUntilUs = Math.max(fromUs, ends.sort((a, b) => b - a).at(majorityOf(ends.length) - 1) ?? toUs);
    return {
      ...span,
      says: words.past,
      ahead: words.holds,
      ...(hasRunOut && trueUntilUs >= toUs && { end: 'steps down' }),
      ...(trueUntilUs < toUs && { stale: { fromUs: trueUntilUs, says: words.stale } }),
    };
  });
  const first = spans.find(({ stale, untilUs }) => stale && untilUs > casesFromUs(seen));
  const followed = first?.stale && { atUs: first.stale.fromUs, untilUs: Math.min(nowUs, first.untilUs) };
  return { side: 'belief', spans, followed };
}
