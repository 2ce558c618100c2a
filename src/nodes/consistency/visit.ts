/** The user whom the cards follow: one who has written or read a key, and then reads it. */
import { diskOf, type SeenWorld } from '../../kernel/kinds';
import { isNewer, type Write } from '../../patterns/consistency/index';
import type { Watched } from '../serving/insides/contract';
import { PEER_REPLICA, ROAMING_CLIENT } from './kinds';
import type { Findings, Told } from './roaming-client/told';

export interface Visit {
  client: string;
  first: Told;
  then: Told;
  /** The read has an older value than the first operation. */
  isHarmed: boolean;
}

/** A visit is followed for so many real seconds, and is at most so many times as old. */
const HELD = { sec: 3, times: 3 };

/** The reads since a time, each with the last write of its session to that key, or else its last read. */
function visitsOf(client: string, { told }: Findings, fromUs: number): Visit[] {
  const visits: Visit[] = [];
  for (let i = told.length - 1; i >= 0 && told.items[i].toldUs >= fromUs; i--) {
    const then = told.items[i];
    const before: Told[] = [];
    for (let k = then.beforeOfSession; k >= 0 && before.length < 8; k = told.items[k].beforeOfSession)
      before.push(told.items[k]);
    const same = before.filter(({ key, place }) => key === then.key && place !== null);
    const first = same.find(({ kind }) => kind === 'write') ?? same.at(0);
    if (first && then.kind === 'read')
      visits.unshift({ client, first, then, isHarmed: isNewer(first.place, then.place) });
  }
  return visits;
}

/** One who missed their own write, or else read it from another replica, or else any. */
export function followedVisit({ world, nowUs, secondUs }: Watched): Visit | undefined {
  const stepUs = HELD.sec * secondUs;
  const stepOf = ({ then }: Visit): number => Math.floor(then.toldUs / stepUs);
  const all = world.nodes.flatMap((node) => {
    const findings = diskOf(node, ROAMING_CLIENT)?.findings;
    return findings ? visitsOf(node.id, findings, nowUs - HELD.times * stepUs) : [];
  });
  const own = all.filter(({ first }) => first.kind === 'write');
  const moved = own.filter(({ first, then }) => first.replica !== then.replica);
  const some = [
    own.filter(({ isHarmed }) => isHarmed),
    // Nothing came between the two, so a replica that lacked the write had to wait for it.
    moved.filter(({ first, then }) => then.askedUs - first.toldUs < then.toldUs - then.askedUs),
    moved,
    own,
    all,
  ].find(({ length }) => length > 0);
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
export function rankOf(writes: readonly Write[], { value }: Told): number {
  return writes.findLastIndex((one) => one.value === value) + 1;
}
