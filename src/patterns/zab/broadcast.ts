/** Broadcast: proposal, acknowledgement, commit. Many proposals may be open, and they are committed in their order. */
import { applyCommand } from '../raft/store';
import { deliverUpTo } from './delivery';
import { sendOn, store, type Effect } from './effects';
import { look } from './election';
import { changeAt, lastZxid, type Change } from './history';
import type { FromLeader, Request } from './messages';
import { isMajority, type Leading, type ZabServer } from './server';
import { zxidOf, type Zxid } from './zxid';

/** The leader runs a write on the data after all its proposals, and proposes the result [ZAB12]. */
export function propose(server: ZabServer, leading: Leading, request: Request, effects: Effect[]): void {
  const { ahead } = leading;
  const { session, serial, operation } = request;
  // A repeated write has its change already.
  if (!ahead || serial <= (ahead.sessions.get(session)?.serial ?? 0)) return;
  if (leading.counter >= 0xffffffff >>> (32 - server.settings.counterBits)) {
    look(server, { type: 'counterFull' }, effects);
    return;
  }
  const zxid = zxidOf(leading.epoch, ++leading.counter);
  const outcome = applyCommand(ahead, { index: zxid, session, serial, operation }, false);
  if (!outcome) return;
  const change: Change = { $shared: true, zxid, session, serial, key: operation.key, result: outcome.result };
  logChange(server, change, effects);
  tellFollowers(leading, { kind: 'proposal', change }, effects);
}

export function logChange(server: ZabServer, change: Change, effects: Effect[]): void {
  server.facts?.push({ type: 'logged', change });
  store(server, { $shared: true, what: 'change', change }, 'changeLogged', effects);
}

/** A follower gets everything after the history that it was sent. */
function tellFollowers({ peers }: Leading, says: FromLeader, effects: Effect[]): void {
  for (const peer of peers)
    if (peer.phase === 'synced' || peer.phase === 'sentHistory') sendOn(peer, says, effects);
}

/** The servers of which the leader knows that they have a change on disk. */
export function holdersOf({ id, durable }: ZabServer, { peers }: Leading, zxid: Zxid): string[] {
  const followers = peers.filter((peer) => peer.phase === 'synced' && peer.zxid >= zxid).map(({ to }) => to);
  return lastZxid(durable) >= zxid ? [id, ...followers] : followers;
}

/** Commits the oldest open proposals, as far as a majority has them on disk [ZAB13]. */
export function commit(server: ZabServer, leading: Leading, effects: Effect[]): void {
  if (server.role !== 'leader') return;
  for (;;) {
    const zxid = changeAt(server.memory, server.delivered + 1)?.zxid;
    if (zxid === undefined) return;
    let copies = lastZxid(server.durable) >= zxid ? 1 : 0;
    for (const peer of leading.peers) if (peer.phase === 'synced' && peer.zxid >= zxid) copies++;
    if (!isMajority(server, copies)) return;
    server.facts?.push({ type: 'committed', zxid, holders: holdersOf(server, leading, zxid) });
    tellFollowers(leading, { kind: 'commit', zxid }, effects);
    deliverUpTo(server, zxid, effects);
  }
}
