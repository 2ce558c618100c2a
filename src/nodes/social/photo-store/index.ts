/** An object store for photos. It rejects a resized version of a photo whose original has not arrived yet. */
import { counter, defineNode, real, US_PER_MS, withHarm } from '../../../kernel/index';
import type { Context, Received, Work } from '../../../kernel/index';
import { PHOTO_STORE } from '../kinds';
import type { SocialMessages } from '../messages';
import { withSize } from '../sizes';
import type { PhotoStoreState } from './state';

const params = {
  uploadMs: real({
    title: 'Upload time',
    help: 'Time until the original of a photo is stored. When it is long, resize jobs come too early and fail.',
    unit: 'ms',
    min: 0,
    max: 60_000,
    default: 100,
  }),
};

/** Older photos are forgotten, so that a run stays small. */
const KEPT = 2000;

type Ctx = Context<typeof params, SocialMessages>;

function onMessage(ctx: Ctx, { durable }: PhotoStoreState, message: Received<SocialMessages>): void {
  if (message.type === 'upload') ctx.work('upload', ctx.params.uploadMs * US_PER_MS, message);
  else if (message.type === 'write') {
    const { key = 0, size = 0 } = message.body ?? {};
    const sizes = durable.get(key);
    if (sizes === undefined) ctx.count('tooEarly');
    else durable.set(key, withSize(sizes, size));
    ctx.reply(message, sizes === undefined ? 'failed' : 'completed');
  } else if (message.role !== 'note') ctx.reply(message, 'failed');
}

function storeOriginal(ctx: Ctx, { durable }: PhotoStoreState, { data }: Work): void {
  const message = data as Extract<Received<SocialMessages>, { type: 'upload' }>;
  const { photo } = message.body;
  if (!durable.has(photo)) {
    durable.set(photo, 0);
    ctx.count('stored');
  }
  const [oldest] = durable.keys();
  if (durable.size > KEPT) durable.delete(oldest);
  ctx.reply(message, 'completed');
}

export const kind = defineNode({
  kind: PHOTO_STORE,
  title: 'Photo store',
  params,
  metrics: {
    stored: counter('photos', 'originals stored', 'more'),
    tooEarly: withHarm(
      counter('jobs', 'resize jobs that failed because the original was not there', 'less'),
      { to: 'capacity', one: 'resize job found no original', many: 'resize jobs found no original' },
    ),
  },
  disk: () => new Map(),
  state: (_ctx: Ctx, durable): PhotoStoreState => ({ durable }),
  expects: { received: { upload: 'photo' } },
  onMessage,
  works: { upload: storeOriginal },
  unaffectedBy: { skew: 'compares no clocks' },
});
