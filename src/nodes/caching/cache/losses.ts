/**
 * Counts the acknowledged writes that a crash of a cache deletes for good: those that its database never gets, or,
 * without a database, the values that no standby has. A write that is in flight at the crash may still arrive, so it
 * counts only once it no longer can.
 */
import { forEachPending } from '../../../kernel/index';
import type { LossCounting, Message, SeenNode, SeenWorld } from '../../../kernel/index';
import { peek } from '../../../patterns/cache/index';
import type { BufferedWrite } from '../../../patterns/caching-strategies/index';
import { cacheOf, tableOf, writesUnderWay } from '../invariants/support/storage';
import { LOSSES, REMEMBERED, type CacheContext, type CacheNodeState, type Losses } from './state';

type Observing = Pick<CacheContext, 'id' | 'params' | 'nowUs' | 'observer'>;

/** By key, the last write of which a cache and its standbys are the only store. */
export function unbackedWrites({ id, params, observer }: Observing): Map<number, BufferedWrite> {
  return observer.notes(
    `unbacked ${params.standby ? params.copies : id}`,
    () => new Map<number, BufferedWrite>(),
  );
}

function holds(state: CacheNodeState | null, { key, version }: BufferedWrite, nowUs: number): boolean {
  const entry = state && peek(state.cache, key);
  return entry !== null && entry.version >= version && nowUs < entry.expiresAtUs;
}

export function noteWritesAtRisk(ctx: Observing, state: CacheNodeState): void {
  const losses = ctx.observer.notes<Losses>(LOSSES, () => new Map());
  const atRisk = [
    ...(losses.get(ctx.id)?.atRisk ?? []),
    ...state.buffer.flushing,
    ...state.buffer.waiting.values(),
    ...[...unbackedWrites(ctx).values()].filter((write) => holds(state, write, ctx.nowUs)),
  ];
  losses.set(ctx.id, { count: 0, writes: [], atRisk });
}

function isReplicating({ queue }: SeenWorld, { id }: SeenNode): boolean {
  let isFound = false;
  forEachPending(queue, (slot) => {
    const message = queue.payloads[slot] as Partial<Message> | null;
    isFound ||= message?.from === id && message.type === 'change';
  });
  return isFound;
}

export function countLostWrites({ world, node, named, count }: LossCounting): void {
  const loss = (world.notes.get(LOSSES) as Losses | undefined)?.get(node.id);
  if (!loss || loss.atRisk.length === 0) return;
  const databases = named(String(node.params.database));
  // A standby gets entries, but never flushes them.
  const standbys =
    databases.length === 0 && node.params.standby === true ? named(String(node.params.copies)) : [];
  const missing = loss.atRisk.filter(
    (write) =>
      !databases.some((one) => (tableOf(one)?.get(write.key)?.version ?? -1) >= write.version) &&
      !standbys.some((one) => holds(cacheOf(one), write, world.nowUs)),
  );
  const underWay = new Set(writesUnderWay(world).map(({ key, version }) => [key, version].join()));
  const awaitsStandby = standbys.length > 0 && isReplicating(world, node);
  const mayArrive = ({ key, version }: BufferedWrite): boolean =>
    awaitsStandby || underWay.has([key, version].join());
  const lost = missing.filter((write) => !mayArrive(write));
  loss.atRisk = missing.filter(mayArrive);
  loss.count += lost.length;
  loss.writes = [...loss.writes, ...lost].slice(0, REMEMBERED);
  count('writesLost', lost.length);
}
