/** The acks that a primary needs for a write, and a write that has not got them. */
import { stateOf, US_PER_MS } from '../../kernel/index';
import { entryAt, type Entry } from '../../patterns/replication/index';
import type { Period, Watched } from '../display/details/contract';
import { heldUs } from '../display/details/sent';
import { isGone } from '../display/details/items';
import type { LogRow } from '../display/details/log';
import { areConnected } from '../display/details/reach';
import type { Copies, Copy } from './copies-seen';
import { REPLICA } from './kinds';

export interface AckedWrite {
  entry: Entry;
  /** The primary that has accepted it. */
  copy: Copy;
  /** The replicas whose acks arrived before any response. */
  ackedBy: readonly string[];
}

export interface BlockedWrite extends AckedWrite {
  /** It ends when its user times out. */
  period: Period;
}

/** A write that waits so much longer than the shipping interval counts as blocked. */
const OVERDUE_MS = 400;
/** The cards follow a write for so many real seconds. */
export const HELD_SEC = 1.5;

export function acksOf(
  { named, world }: Watched,
  { all }: Copies,
  { id }: Copy,
): NonNullable<LogRow['acks']> {
  const [{ waitsFor, waitsForCount }, size] = [named(id)[0].params, all.length - 1];
  return {
    size,
    reached: all.filter((other) => areConnected(world, id, other.id)).length,
    needed: waitsFor === 'all' ? size : waitsFor === 'some' ? Number(waitsForCount) : 0,
  };
}

export function blockedWrite(seen: Watched, copies: Copies): BlockedWrite | undefined {
  const copy = copies.primary;
  const [node] = seen.named(copy.id);
  const [state, { reached, needed }] = [stateOf(node, REPLICA), acksOf(seen, copies, copy)];
  if (!state) return undefined;
  const dueUs = seen.nowUs - (OVERDUE_MS + Number(node.params.shipEveryMs)) * US_PER_MS;
  const untilUs = dueUs - (dueUs % heldUs(seen, HELD_SEC));
  const waiting =
    state.waiting.findLast(({ sinceUs }) => sinceUs <= Math.min(dueUs, untilUs)) ??
    (reached < needed ? state.waiting.at(0) : undefined);
  const entry = waiting && entryAt(copy.disk.store, waiting.index);
  if (!waiting || !entry) return undefined;
  const ackedBy = [...state.followers].flatMap(([id, { match }]) => (match >= entry.index ? id : []));
  const { sentAtUs, deadlineUs } = waiting.message;
  const period = { fromUs: sentAtUs, untilUs: isGone(waiting.message, seen.nowUs) ? deadlineUs : undefined };
  return ackedBy.length < needed ? { entry, copy, ackedBy, period } : undefined;
}
