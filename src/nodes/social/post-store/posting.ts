/** The way of a post: the upload and four resize jobs start at once, and the last size publishes it. */
import { isGood, type CallEnd } from '../../../kernel/index';
import { audienceOf, CELEBRITY } from '../../../patterns/feed/follows';
import { HOT_FEED, isFollowed, writeProbability } from '../../../patterns/feed/hot-feed';
import { WAYS, fanOut, feedWritesFor } from '../../../patterns/feed/ways';
import { PATIENT } from '../patience';
import { countSizes, SIZES, withSize } from '../sizes';
import { enqueueFanOut } from './outbox';
import { addPost, postOf, type Post, type PostContext, type PostStoreState, type Write } from './state';

/** With so many posts in the outbox, new ones are refused, so that a run stays small. */
const MOST_WAITING = 1000;

export function takePost(ctx: PostContext, state: PostStoreState, request: Write): void {
  if (state.durable.outbox.length >= MOST_WAITING) ctx.reply(request, 'rejected');
  else beginPost(ctx, state, (request.body?.client ?? 0) % ctx.params.users, request);
}

/** @param request null for a post of the celebrity, which no client sends */
export function beginPost(
  ctx: PostContext,
  state: PostStoreState,
  author: number,
  request: Write | null,
): Post {
  const post = addPost(state.durable, author);
  const { id } = post;
  ctx.count('posted');
  if (request)
    ctx.explain?.(
      request.request,
      'posted',
      `{${ctx.id}} stores the post, uploads its photo to {${ctx.params.photos}}, and sends ${SIZES.length} resize jobs to {${ctx.params.jobs}}.`,
    );
  if (request) state.posting.set(id, { request, open: 1 + SIZES.length });
  const options = { policies: PATIENT, serving: request ?? undefined, data: id };
  ctx.call(ctx.params.photos, 'upload', { photo: id }, options);
  for (const size of SIZES) ctx.call(ctx.params.jobs, 'write', { key: id, size }, options);
  return post;
}

/** A worker has stored a size. */
export function onSize(ctx: PostContext, state: PostStoreState, report: Write, size: number): void {
  const post = postOf(state.durable, report.body?.key ?? 0);
  if (post) {
    post.sizes = withSize(post.sizes, size);
    const isWhole = countSizes(post.sizes) === SIZES.length;
    if (!post.audience && (isWhole || ctx.params.readyEarly)) publish(ctx, state, post);
  }
  ctx.reply(report, 'completed');
}

function publish(ctx: PostContext, state: PostStoreState, post: Post): void {
  const { rules, durable } = state;
  durable.lastReady = post.id;
  ctx.count('ready');
  ctx.stateChanged();
  pushToFeeds(ctx, state, post);
  if (post.author === CELEBRITY) return;
  for (const way of WAYS) {
    const writes = feedWritesFor(way, rules, post.author);
    durable.tally[way].writes += writes;
    ctx.count(`${way}Cost`, writes);
  }
}

function pushToFeeds(ctx: PostContext, state: PostStoreState, post: Post): void {
  post.audience = audienceOf(state.rules, post.author);
  post.pushed = post.isAlwaysPulled ? 0 : fanOut(ctx.params.way, state.rules, post.author);
  if (post.pushed === 0) return;
  enqueueFanOut(ctx, state.durable, post, { ...post.audience, count: post.pushed });
  pushToHotFeed(ctx, state, post);
}

function pushToHotFeed(ctx: PostContext, { durable }: PostStoreState, post: Post): void {
  const { users, hotFollows, followsLimit } = ctx.params;
  const follows = Math.min(users, hotFollows);
  if (!isFollowed(post.author, follows, users)) return;
  if (ctx.uniform('hot feed') < writeProbability(follows, followsLimit))
    enqueueFanOut(ctx, durable, post, HOT_FEED);
  else ctx.count('hotGaps');
}

export function onOutcome(ctx: PostContext, { posting }: PostStoreState, end: CallEnd): void {
  const id = end.data as number;
  const status = isGood(end.status) ? 'completed' : 'failed';
  const waiting = posting.get(id);
  if (!waiting || (status === 'completed' && --waiting.open > 0)) return;
  posting.delete(id);
  ctx.reply(waiting.request, status);
}
