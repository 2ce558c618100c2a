/** A shard moves keys for its planner, and tells the planner its load. */
import type { Received } from '../../../kernel/index';
import { keepsOrder, obey, positionOf } from '../../../patterns/sharding/index';
import type { MoveRequest, ShardLoad, ShardMessages } from '../messages';
import { releaseHeld } from './serve';
import { takeStock, type ShardContext, type ShardState } from './state';

/** The number of rows that a message makes the shard read or write; 0 for a message that is answered at once. */
export function rowsOfWork({ body, type }: Received<ShardMessages>): number {
  if (type === 'store') return body.rows.keys.length;
  return type === 'copy' || type === 'changes' ? body.limit : 0;
}

/** Does a step of a move for the planner. Then requests that waited for the step are judged again. */
export function doAsAsked(ctx: ShardContext, state: ShardState, message: MoveRequest): void {
  const { durable } = state;
  const ask = message.body;
  const [version, wasClosed] = [durable.map?.version ?? 0, durable.leaving?.closed === true];
  const answer = obey(durable, ctx.id, ask, ctx.params.keepsAccepting);
  // The request is too old: the planner does not wait for its answer any more.
  if (answer === undefined) return;
  if (ask.type === 'store') state.received += ask.rows.keys.length;
  if (durable.map !== null && durable.map.version > version) {
    takeStock(ctx, state);
    if (version > 0 && durable.map.changedIn[ctx.id] === durable.map.version)
      ctx.log(`Has ${state.part === '' ? 'no keys' : state.part} in map ${durable.map.version}`);
  } else if (durable.leaving?.closed === true && !wasClosed) {
    ctx.log(`Stops serving the keys that move to ${durable.leaving.transfer.to}`);
  } else if (wasClosed && durable.leaving?.closed === false)
    ctx.log('Serves the keys again: the cutover took too long');
  ctx.reply(message, 'completed', answer);
  if (state.held.length > 0) releaseHeld(ctx, state);
}

/** The load of the shard, for its planner. */
export function loadOf({ durable, served, rows, recentKeys }: ShardState): ShardLoad {
  const { map } = durable;
  const known = map !== null && keepsOrder(map) ? Math.min(served, recentKeys.length) : 0;
  // Positions have the order of the keys, so the middle key has the middle position.
  const middle =
    map === null || known === 0 ? -1 : positionOf(map, recentKeys.slice(0, known).sort()[known >> 1]);
  return { version: map?.version ?? 0, served, rows, middle };
}
