/** Requests for keys: served when they are its own, held or refused when they are not. */
import type { Asked, Message } from '../../../kernel/index';
import {
  rangeAt,
  positionOf,
  standingOf,
  versionOf,
  writeRow,
  type ShardStore,
  type Standing,
} from '../../../patterns/sharding/index';
import type { KeyMessages, KeyRequest, ScanBody, ShardAnswer, ShardRefusal } from '../messages';
import { remember, type ShardContext, type ShardState } from './state';

/** Tells whether a request is about keys, and so comes from a client. */
export function isAboutKeys(message: Message): message is KeyRequest {
  return message.type === 'read' || message.type === 'write' || message.type === 'scan';
}

/** The work for a request is done. Only now is it decided whether the keys are its own: they may have been closed since. */
export function answer(ctx: ShardContext, state: ShardState, message: KeyRequest): void {
  const { durable } = state;
  const standing = standingOfAll(ctx, durable, message);
  if (standing === 'own') {
    const given =
      message.type === 'scan' ? scan(durable, ctx.id, message.body) : perform(ctx, state, message);
    ctx.reply(message, 'completed', given);
  } else if (standing === 'closed' && ctx.params.duringSwitch === 'wait') {
    ctx.explain?.(
      message.request,
      'held',
      `{${ctx.id}} holds the request: its data is moving to another shard.`,
    );
    state.held.push(message);
    ctx.gauge('held', state.held.length);
  } else refuse(ctx, state, message);
}

/** Says that keys are not its own, and what it knows of their owner. */
export function refuse(ctx: ShardContext, state: ShardState, message: KeyRequest): void {
  ctx.count('refused');
  ctx.explain?.(
    message.request,
    'rejected',
    `{${ctx.id}} rejects the request: ${standingOfAll(ctx, state.durable, message) === 'closed' ? 'its data is moving to another shard' : `its shard map differs from that of {${message.from}}`}.`,
  );
  ctx.reply(message, 'rejected', refusalOf(state));
}

export function refusalOf({ durable }: ShardState): ShardRefusal {
  return { map: durable.map };
}

/** Requests that were held are looked at again. */
export function releaseHeld(ctx: ShardContext, state: ShardState): void {
  for (const message of state.held.splice(0)) answer(ctx, state, message);
  ctx.gauge('held', state.held.length);
}

/** The state of all keys of a request: one that belongs to another shard is enough. */
export function standingOfAll({ id }: ShardContext, store: ShardStore, message: KeyRequest): Standing {
  if (message.type === 'scan') return standingOfScan(store, id, message.body);
  let worst: Standing = 'own';
  for (const key of message.body.keys) {
    const standing = standingOf(store, id, key);
    if (standing === 'foreign') return standing;
    if (standing === 'closed') worst = standing;
  }
  return worst;
}

/** A scan is whole only when whoever asks and the shard mean the same keys. */
function standingOfScan(store: ShardStore, id: string, { from, to, changedIn }: ScanBody): Standing {
  if ((store.map?.changedIn[id] ?? 0) !== changedIn) return 'foreign';
  if (store.leaving?.closed !== true) return 'own';
  for (let key = from; key < to; key++) if (standingOf(store, id, key) === 'closed') return 'closed';
  return 'own';
}

function perform(
  ctx: ShardContext,
  state: ShardState,
  { type, body }: Asked<KeyMessages, 'read' | 'write'>,
): ShardAnswer {
  const { durable } = state;
  const { keys, value } = body;
  remember(state, keys[0], ctx.nowUs);
  if (type === 'read') return { versions: keys.map((key) => versionOf(durable, key)), rows: keys.length };
  ctx.count('writes', keys.length);
  const versions = keys.map((key) => {
    if (versionOf(durable, key) === 0) state.rows++;
    return writeRow(durable, key, value, ctx.nowUs);
  });
  return { versions, rows: keys.length };
}

function scan(store: ShardStore, id: string, { from, to }: ScanBody): ShardAnswer {
  const { map } = store;
  let rows = 0;
  let first = 0;
  for (let key = from; key < to; key++) {
    const version = versionOf(store, key);
    if (version === 0 || map === null || rangeAt(map, positionOf(map, key)).owner !== id) continue;
    rows++;
    if (key === from) first = version;
  }
  return { versions: [first], rows };
}
