/** The user whom the cards follow: one who has written or read a key, and then reads it. */
import { diskOf, type Message, type SeenWorld } from '../../kernel/index';
import { isNewer, type Write } from '../../patterns/consistency/index';
import type { Watched } from '../serving/details/contract';
import { areConnected } from '../serving/details/reach';
import { PEER_REPLICA, ROAMING_CLIENT } from './kinds';
import type { Findings, LoggedOperation } from './roaming-client/told';

export interface Visit {
  client: string;
  first: LoggedOperation;
  then: LoggedOperation;
  /** The read has an older value than the first operation. */
  isHarmed: boolean;
  /** The time for which the replica held the read back. */
  waitedUs: number;
}

/** A visit is followed for so many real seconds, and is at most so many times as old. */
const HELD = { sec: 3, times: 3 };
/** The first visit after a fault is followed for so many real seconds, which is less than it takes to look past. */
const FIRST_SEC = 7.5;

/** The reads since a time, each with the last write of its session to that key, or else its last read. */
function visitsOf(client: string, { told }: Findings, fromUs: number): Omit<Visit, 'waitedUs'>[] {
  const visits: Omit<Visit, 'waitedUs'>[] = [];
  for (let i = told.length - 1; i >= 0 && told.items[i].toldUs >= fromUs; i--) {
    const then = told.items[i];
    const before: LoggedOperation[] = [];
    for (let k = then.beforeOfSession; k >= 0 && before.length < 8; k = told.items[k].beforeOfSession)
      before.push(told.items[k]);
    const same = before.filter(({ key, place }) => key === then.key && place !== null);
    const first = same.find(({ kind }) => kind === 'write') ?? same.at(0);
    if (first && then.kind === 'read')
      visits.unshift({ client, first, then, isHarmed: isNewer(first.place, then.place) });
  }
  return visits;
}

/** By request: the time from its arrival to its answer. */
function waitsOf({ recent }: Watched): Map<number, number> {
  const [arrived, waits] = [new Map<number, number>(), new Map<number, number>()];
  for (const { kind, subject, atUs } of recent()) {
    if (kind !== 'send' && kind !== 'deliver') continue;
    const { request, role } = subject as Message;
    if (kind === 'deliver' && role === 'request') arrived.set(request, atUs);
    else if (kind === 'send' && role === 'reply') waits.set(request, atUs - (arrived.get(request) ?? atUs));
  }
  return waits;
}

/** One who missed their own write, or else had to wait for it, or else any; for the part `wait`, who waited longest. */
export function followedVisit(seen: Watched): Visit | undefined {
  const [{ world, nowUs, secondUs }, waits] = [seen, waitsOf(seen)];
  const stepUs = HELD.sec * secondUs;
  const stepOf = ({ then }: Visit): number => Math.floor(then.toldUs / stepUs);
  const recent = world.nodes.flatMap((node) => {
    const findings = diskOf(node, ROAMING_CLIENT)?.findings;
    const visits = findings ? visitsOf(node.id, findings, nowUs - HELD.times * stepUs) : [];
    return visits.map((one) => ({ ...one, waitedUs: waits.get(one.then.request) ?? 0 }));
  });
  // A good visit to a replica that is out of reach now says nothing about the present.
  const possible = recent.filter(
    ({ client, first, then, isHarmed }) =>
      isHarmed || [first, then].every(({ replica }) => areConnected(world, client, replica)),
  );
  const all = possible.length > 0 ? possible : recent;
  const own = all.filter(({ first }) => first.kind === 'write');
  const moved = own.filter(({ first, then }) => first.replica !== then.replica);
  const waited = moved.filter(({ waitedUs, first, then }) => waitedUs > 0 && first.value === then.value);
  const asked = recent.find(({ then }) => then.request === seen.asked);
  if (asked) return asked;
  // The copy from one replica to the other can be drawn only between neighbours.
  const placeOf = (id: string): number => world.nodes.findIndex((node) => node.id === id);
  const areNeighbours = ({ first, then }: Visit): boolean =>
    Math.abs(placeOf(first.replica) - placeOf(then.replica)) === 1;
  if (seen.shows.includes('wait') && waited.length > 0)
    return (waited.some(areNeighbours) ? waited.filter(areNeighbours) : waited).reduce((a, b) =>
      b.waitedUs > a.waitedUs ? b : a,
    );
  const isFirstKey = ({ then }: Visit): boolean => then.key === 0;
  const some = [
    own.filter(({ isHarmed: isImpacted }) => isImpacted),
    waited.filter(isFirstKey),
    moved.filter((one) => one.waitedUs > 0 && isFirstKey(one)),
    waited,
    moved.filter(({ waitedUs }) => waitedUs > 0),
    moved,
    own.filter(({ first, then }) => first.value === then.value),
    own,
    all,
  ]
    .flatMap((ones) => [ones.filter(isFirstKey), ones])
    .flatMap((ones) => [ones.filter(areNeighbours), ones])
    .find(({ length }) => length > 0);
  // A break and its fix drift apart with every wait, so the first case after the trouble is the most alike in both.
  const first = some?.find(({ then }) => then.toldUs > (seen.troubleUs ?? Infinity));
  if (first && nowUs - (seen.troubleUs ?? 0) < FIRST_SEC * secondUs) return first;
  return some?.find((one) => stepOf(one) === stepOf(some[some.length - 1]));
}

/** All writes of a key that any replica has, in the order in which they replace each other. */
export function writesOf({ nodes }: SeenWorld, key: number): Write[] {
  const found = new Map<number, Write>();
  for (const node of nodes)
    for (const log of diskOf(node, PEER_REPLICA)?.copy.logs.values() ?? [])
      for (let i = 0; i < log.length; i++)
        if (log.items[i].key === key) found.set(log.items[i].value, log.items[i]);
  return [...found.values()].sort((a, b) => (isNewer(a, b) ? 1 : -1));
}

/** The place of an operation's value among these writes, from 1; 0 for none. */
export function rankOf(writes: readonly Write[], { value }: LoggedOperation): number {
  return writes.findLastIndex((one) => one.value === value) + 1;
}
