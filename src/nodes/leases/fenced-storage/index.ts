/**
 * A store of numbers that checks fencing tokens. It rejects requests whose token is lower than the highest that it has
 * seen. All data are on disk.
 */
import { counter, defineNode, onOff, withHarm } from '../../../kernel/index';
import type { Asked, Context } from '../../../kernel/index';
import { admitRead, createObject, takeWrite, type FencedObject } from '../../../patterns/lease/index';
import { counted } from '../../wording/phrases';
import { stationParams } from '../../toolkit/params/station';
import { createStation } from '../../toolkit/station';
import { workerPool } from '../../toolkit/traits/worker-pool';
import { FENCED_STORAGE } from '../kinds';
import type { StorageMessages, StorageRequest } from '../messages';
import type { FencedStorageState } from './state';

const storageParams = {
  ...stationParams,
  queueCapacity: { ...stationParams.queueCapacity, default: 100 },
  serviceTimeMs: { ...stationParams.serviceTimeMs, default: 5 },
  ignoresTokens: onOff({
    title: 'Ignore fencing tokens',
    help: 'The storage accepts every write, even with a stale token.',
    default: false,
    breaks: 'a client whose lock has expired overwrites newer data',
  }),
  readsDoNotCount: onOff({
    title: 'Check tokens of writes only',
    help: 'The storage does not remember the token of a read.',
    default: false,
    breaks: 'a client with a stale token can write between the read and the write of the next lock holder',
    when: { param: 'ignoresTokens', is: [false] },
  }),
};

export type StorageContext = Context<typeof storageParams, StorageMessages>;

/** The token is checked and the value written at one moment, the end of the work. */
function answer(ctx: StorageContext, state: FencedStorageState, message: Asked<StorageMessages>): void {
  const request = message.body;
  const object = objectOf(state, request.object);
  const isIn =
    message.type === 'read'
      ? admitRead(object, request.token ?? null, ctx.params)
      : write(ctx, state, object, message);
  if (!isIn) refuse(ctx, state, request, object);
  const { value, version, highest } = object;
  ctx.reply(message, isIn ? 'completed' : 'rejected', { value, version, highest });
}

function objectOf({ durable: { objects } }: FencedStorageState, wanted = ''): FencedObject {
  const [first = 'counter'] = objects.keys();
  const name = wanted === '' ? first : wanted;
  let object = objects.get(name);
  if (object === undefined) objects.set(name, (object = createObject()));
  return object;
}

function write(
  ctx: StorageContext,
  state: FencedStorageState,
  object: FencedObject,
  message: Asked<StorageMessages, 'write'>,
): boolean {
  const { token = null, value = 0, basedOn = null } = message.body;
  const id = `${message.from}#${message.call}`;
  const before = object.lost;
  const written = takeWrite(object, { id, value, basedOn, token }, ctx.params);
  if (written === 'refused') return false;
  if (written === 'overwrote') {
    const lost = object.lost - before;
    ctx.count('updatesLost', lost);
    state.note = `${message.from} overwrote ${lost === 1 ? 'an update' : counted(lost, 'update')}`;
    ctx.log(state.note, { about: message.from, detail: true });
  }
  if (written !== 'repeated') ctx.count('writes');
  ctx.stateChanged();
  return true;
}

function refuse(
  ctx: StorageContext,
  state: FencedStorageState,
  { token }: StorageRequest,
  { highest }: FencedObject,
): void {
  ctx.count('fencedOff');
  state.refused = token ?? null;
  state.note = `token ${String(token)} rejected, highest token is ${highest}`;
  ctx.log(state.note, { detail: true });
}

export const kind = defineNode<typeof storageParams, FencedStorageState, StorageMessages>({
  kind: FENCED_STORAGE,
  title: 'Shared storage',
  params: storageParams,
  metrics: {
    writes: counter('writes', 'writes accepted', 'more'),
    fencedOff: withHarm(counter('requests', 'requests rejected because of a stale token'), {
      to: 'capacity',
      one: 'write came with a stale token and was rejected',
      many: 'writes came with a stale token and were rejected',
    }),
    updatesLost: withHarm(counter('updates', 'updates lost because another write overwrote them', 'less'), {
      to: 'data',
      one: 'write was overwritten',
      many: 'writes were overwritten',
      stays: true,
    }),
  },
  traits: [workerPool(['read', 'write'], answer)],
  disk: () => ({ objects: new Map() }),
  state: (_ctx, durable) => ({
    station: createStation(),
    note: '',
    refused: null,
    durable,
  }),
  unaffectedBy: { skew: 'compares no clocks', drift: 'measures service time by work, not by its clock' },
});
