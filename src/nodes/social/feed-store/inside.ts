/** The inside of a feed store: the feeds of the celebrity's followers, and how far her newest photo has come. */
import { diskOf } from '../../../kernel/kinds';
import { CELEBRITY } from '../../../patterns/feed/follows';
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Crowd, CrowdPart } from '../../serving/insides/crowd';
import type { Inside } from '../../serving/insides/instruments';
import { FEED_STORE, FEED_WRITER, POST_STORE } from '../kinds';
import type { FeedStoreState } from './index';

type Feeds = Seen<FeedStoreState, { posts: string }>;

function partsOf({ world, params }: Feeds): CrowdPart[] | null {
  const store = world.nodes.find(({ id }) => id === params.posts);
  const books = store && diskOf(store, POST_STORE);
  if (!store || !books) return null;
  const photo = books.posts.findLast(({ author, audience }) => author === CELEBRITY && audience);
  if (!photo?.audience)
    return [
      {
        state: 'calm',
        count: Number(store.params.celebrityFollowers),
        says: ['users follow the celebrity nova', 'follow nova'],
      },
    ];
  const spread = books.outbox.find(({ post }) => post === photo.id);
  const writers = world.nodes.flatMap((node) => diskOf(node, FEED_WRITER) ?? []);
  const isDone = !spread || writers.some(({ finished }) => finished.includes(spread.id));
  const taken = writers.flatMap(({ backlog }) => backlog).find((one) => one.spread.id === spread?.id);
  const written = isDone ? photo.pushed : (taken?.written ?? 0);
  return [
    { state: 'reached', count: written, says: ['feeds have a copy of nova’s photo', 'have a copy'] },
    { state: 'lacks', count: photo.pushed - written, says: ['still wait for their copy', 'wait for it'] },
    {
      state: 'waits',
      count: photo.audience.count - photo.pushed,
      says: ['see it without a copy: each read fetches it', 'fetch it on reading'],
    },
  ];
}

function followers(seen: Feeds): Crowd | null {
  const parts = partsOf(seen);
  return parts && { is: 'crowd', noun: 'feeds', size: 0, form: 'spreads', parts };
}

function head({ params, world, rate }: Feeds): Pick<Inside, 'setting' | 'said'> {
  const setting = 'stores a feed for each user';
  const old = Math.round(rate('oldLooks'));
  if (old > 0) return { setting, said: { value: old, says: 'reads/s get an old feed', stress: 'hurts' } };
  const hasStore = world.nodes.some(({ id, kind }) => id === params.posts && kind === POST_STORE);
  const asked = hasStore ? Math.round(rate(`${params.posts}.authorsAsked`)) : 0;
  if (asked > 0) return { setting, said: { value: asked, says: 'extra fetches/s', stress: 'warns' } };
  return { setting, said: { value: 0, says: 'reads/s get an old feed' } };
}

export const inside = defineInside<FeedStoreState, Feeds['params']>({
  kind: FEED_STORE,
  head,
  parts: { followers },
});
