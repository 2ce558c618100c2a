/** The inside of a feed store: the feeds of the celebrity's followers, and how far her newest photo has come. */
import { diskOf } from '../../../kernel/index';
import { heldUp } from '../../../patterns/feed/backlog';
import { CELEBRITY } from '../../../patterns/feed/follows';
import { defineInside, type Seen } from '../../serving/insides/contract';
import type { Crowd, CrowdPart } from '../../serving/insides/crowd';
import type { Strip } from '../../serving/insides/instruments';
import { NO_NUMBER } from '../../serving/insides/log';
import type { Screen, ScreenItem } from '../../serving/insides/screen';
import { FEED_STORE, FEED_WRITER, POST_STORE } from '../kinds';
import type { FeedStoreState } from './state';

type Feeds = Seen<FeedStoreState, { posts: string }>;

const storeOf = ({ world, params }: Feeds) => world.nodes.find(({ id }) => id === params.posts);

/** Tells whether all followers of nova fetch her posts when they read. */
const isFetched = (seen: Feeds): boolean => ['hybrid', 'pull'].includes(String(storeOf(seen)?.params.way));

function photoOf(seen: Feeds) {
  const store = storeOf(seen);
  return (
    store &&
    diskOf(store, POST_STORE)?.posts.findLast(({ author, audience }) => author === CELEBRITY && audience)
  );
}

function partsOf(seen: Feeds): CrowdPart[] | null {
  const [{ world }, store] = [seen, storeOf(seen)];
  const books = store && diskOf(store, POST_STORE);
  if (!store || !books) return null;
  const photo = photoOf(seen);
  if (!photo?.audience) {
    const count = Number(store.params.celebrityFollowers);
    return isFetched(seen)
      ? [{ state: 'waits', count, says: ['followers ask for her posts at each read', 'ask at each read'] }]
      : [{ state: 'calm', count, says: ['users follow the celebrity nova', 'follow nova'] }];
  }
  const spread = books.outbox.find(({ post }) => post === photo.id);
  const writers = world.nodes.flatMap((node) => diskOf(node, FEED_WRITER) ?? []);
  const isDone = !spread || writers.some(({ finished }) => finished.includes(spread.id));
  const taken = writers.flatMap(({ backlog }) => backlog).find((one) => one.spread.id === spread?.id);
  const written = isDone ? photo.pushed : (taken?.written ?? 0);
  const parts: CrowdPart[] = [
    { state: 'reached', count: written, says: ['feeds have a copy of nova’s photo', 'have a copy'] },
    { state: 'lacks', count: photo.pushed - written, says: ['still wait for their copy', 'wait for it'] },
    {
      state: 'calm',
      count: photo.audience.count - photo.pushed,
      says: ['feeds need no copy: readers fetch the photo', 'need no copy'],
    },
  ];
  return photo.pushed === 0 ? parts.slice(2) : parts;
}

function followers(seen: Feeds): Crowd | null {
  const parts = partsOf(seen);
  return parts && { is: 'crowd', noun: 'feeds', size: 0, form: 'spreads', parts };
}

/** The phone of the follower whose feed is written last. */
function phone(seen: Feeds): Screen | null {
  const parts = partsOf(seen);
  if (!parts) return null;
  const { state } = parts.findLast(({ count }) => count > 0) ?? parts[0];
  const isStuck = seen.world.nodes.some(
    (node) => heldUp(diskOf(node, FEED_WRITER)?.backlog ?? []).length > 0,
  );
  const feed: ScreenItem = isStuck
    ? { form: 'hole', text: 'Posts of some friends are late' }
    : { form: 'row', text: 'Posts of friends', small: 'copied to the feed' };
  const screen = { is: 'screen', title: 'My feed', who: 'a follower of nova' } as const;
  if (!photoOf(seen) && state === 'calm')
    return { ...screen, items: [feed], verdict: { text: 'A read needs one fetch.', stress: 'calm' } };
  if (state === 'lacks')
    return {
      ...screen,
      items: [feed, { form: 'hole', text: 'nova’s photo is missing' }],
      verdict: { text: 'My feed is old.', stress: 'hurts' },
    };
  if (state === 'waits') {
    const asked = {
      form: 'row',
      text: 'Anything of nova?',
      small: 'extra fetch: nothing',
      state: 'waits',
    } as const;
    return {
      ...screen,
      items: [feed, asked],
      verdict: { text: 'A read needs two fetches.', stress: 'warns' },
    };
  }
  const photo = { form: 'photo', text: isFetched(seen) ? 'nova, fetched now' : 'nova' } as const;
  return { ...screen, items: [feed, photo], verdict: { text: 'I see her photo.', stress: 'calm' } };
}

function wayOf(seen: Feeds): Strip | undefined {
  if (isFetched(seen))
    return {
      is: 'on',
      says: ['Fan-out on read: posts of celebrities are fetched, not copied', 'Fan-out on read'],
    };
  if (storeOf(seen)?.params.way !== 'push') return undefined;
  return {
    is: 'off',
    says: ['No fan-out on read: each post is copied for all its followers', 'No fan-out on read'],
  };
}

export const inside = defineInside<FeedStoreState, Feeds['params']>({
  kind: FEED_STORE,
  head: (seen) => ({
    noun: 'feed store',
    setting: 'has a feed for each user',
    said: NO_NUMBER,
    strip: wayOf(seen),
  }),
  parts: { followers, phone },
});
