import type { SituationNumber, SituationTemplate } from '../../scenario/lab/situation-template';

export const KLEPPMANN = {
  title: 'Kleppmann: Designing Data-Intensive Applications, chapter 1 (a reader’s notes)',
  url: 'https://github.com/keyvanakbary/learning-notes/blob/ce15cdc2f516/books/designing-data-intensive-applications.md',
};
export const FEEDING_FRENZY = {
  title: 'Silberstein and others: Feeding Frenzy (summary and abstract)',
  url: 'https://highscalability.com/blog/2012/1/17/paper-feeding-frenzy-selectively-materializing-users-event-f.html',
};

const followers: SituationNumber = {
  id: 'followers',
  name: 'followers per author',
  unit: 'count',
  from: 1,
  to: 1000,
  setting: 'posts.followers',
};

const SYMMETRIC = 'A user follows as many ordinary authors as each of them has followers.';

/** What the columns on reads against posts share. */
const WORK: Pick<SituationTemplate, 'assumes' | 'given' | 'run' | 'figure'> = {
  assumes: `${SYMMETRIC} Hybrid by activity is given the true rates. A query counts like a feed write, and overloads nothing.`,
  given: ['posts.pullsAbove'],
  run: (_, { setting }) => {
    const [reads, posts] = [setting('readers.ratePerSec'), setting('authors.ratePerSec')];
    if (posts === 0)
      return { inputs: [], toSec: 1, obstacle: 'Nobody posts: raise the traffic from authors.' };
    const looksPerPost = Math.min(1000, Math.max(0.01, reads / posts));
    return {
      inputs: [],
      knobs: { 'posts.looksPerPost': looksPerPost, 'posts.queryMs': 0 },
      // Enough of the rarer requests for a steady mean.
      toSec: Math.max(5, Math.min(60, 30 / Math.min(reads, posts))),
    };
  },
  figure: {
    name: 'feed writes and queries per request',
    better: 'lower',
    metric: '{feedWrites,posts.authorsAsked}',
    per: '{f*.looks,posts.ready}',
    stat: 'count',
  },
};

export const CELEBRITY_POSTS = ['0s do posts celebrity'];

const celebrityPosts: SituationTemplate = {
  id: 'celebrity',
  title: 'Celebrity posts',
  caption: 'She has {celebrity-followers} followers; a worker fills {write-rate} feeds a second',
  numbers: [
    {
      id: 'celebrity-followers',
      name: 'her followers',
      unit: 'count',
      from: 10_000,
      to: 1_000_000,
      setting: 'posts.celebrityFollowers',
      reach: 'column',
    },
    {
      id: 'write-rate',
      name: 'feed writes per second',
      unit: 'count',
      from: 100,
      to: 1_000_000,
      setting: 'writers.writesPerSec',
    },
    {
      id: 'threshold',
      name: 'pull threshold',
      unit: 'count',
      from: 1,
      to: 1_000_000,
      setting: 'posts.pullsAbove',
    },
  ],
  given: ['readers.ratePerSec', 'authors.ratePerSec'],
  assumes: 'She rarely posts. A read counts as stale while any worker is a second or more behind.',
  run: (numbers, { setting, present }) => {
    const [audience, rate] = [numbers['celebrity-followers'], numbers['write-rate']];
    // Her worker then catches up with the posts that have queued. One that is overloaded anyway never does.
    const busy =
      (setting('authors.ratePerSec') * setting('posts.followers')) / present('writers').length / rate;
    const publishSec = (setting('photos.uploadMs') + 2 * setting('resizers.serviceTimeMs')) / 1000;
    return {
      inputs: CELEBRITY_POSTS,
      knobs: { 'posts.users': Math.max(setting('posts.users'), audience) },
      toSec: 3 + publishSec + audience / rate / (busy < 1 ? 1 - busy : 1),
    };
  },
  figure: { name: 'stale feed reads', better: 'lower', metric: 'oldLooks', stat: 'count' },
  expected: {
    ordering: [
      ['hybrid-by-followers', 'pull'],
      ['push', 'hybrid-by-activity'],
    ],
    why: 'Pushing her post takes long, and other posts queue behind it. Hybrid by activity pushes it too, since she rarely posts.',
    source: KLEPPMANN,
  },
};

export const situations: readonly SituationTemplate[] = [
  {
    id: 'healthy',
    title: 'Reading a feed',
    caption: 'A user follows {followed} authors and a celebrity; serial queries of {query-time}',
    numbers: [
      { ...followers, id: 'followed', name: 'authors followed' },
      { id: 'query-time', name: 'query time', unit: 'ms', from: 0.01, to: 20, setting: 'posts.queryMs' },
      {
        id: 'read-rate',
        name: 'rate of reads',
        unit: 'perSec',
        from: 1,
        to: 200,
        setting: 'readers.ratePerSec',
        reach: 'column',
      },
    ],
    distances: 'real',
    given: ['posts.workers', 'posts.serviceTimeMs'],
    assumes: `${SYMMETRIC} A read queries its pulled authors one after the other, and fails after a second.`,
    run: (numbers) => ({ inputs: [], toSec: Math.max(5, Math.min(60, 115 / numbers['read-rate'])) }),
    figure: {
      name: 'mean server latency',
      better: 'lower',
      metric: 'posts.feedTimeMs',
      stat: 'mean',
      unit: 'ms',
    },
    expected: {
      ordering: [['push'], ['hybrid-by-followers', 'hybrid-by-activity'], ['pull']],
      why: 'A pushed feed is ready. Each pulled author costs a query, not batched here: all with pull, at these rates a few with a hybrid.',
      source: KLEPPMANN,
    },
  },
  celebrityPosts,
  {
    id: 'read-heavy',
    title: 'Read-heavy traffic',
    caption: '{reads-per-post} as many feed reads as posts; {followers} followers each',
    numbers: [
      {
        id: 'reads-per-post',
        name: 'reads per post',
        unit: 'factor',
        from: 0.1,
        to: 100,
        default: 5,
        setting: 'readers.ratePerSec',
        reach: 'column',
        scale: ({ setting }) => setting('authors.ratePerSec'),
      },
      followers,
    ],
    knobs: { 'authors.ratePerSec': 1 },
    ...WORK,
    expected: {
      ordering: [['hybrid-by-activity'], ['push', 'hybrid-by-followers'], ['pull']],
      why: 'Push works once per post, and pull once per read. Hybrid by activity picks the cheaper one for each reader and author.',
      source: FEEDING_FRENZY,
    },
  },
  {
    id: 'write-heavy',
    title: 'Write-heavy traffic',
    caption: '{posts-per-read} as many posts as feed reads; {followers} followers each',
    numbers: [
      {
        id: 'posts-per-read',
        name: 'posts per read',
        unit: 'factor',
        from: 0.1,
        to: 20,
        default: 5,
        setting: 'authors.ratePerSec',
        reach: 'column',
        scale: ({ setting }) => setting('readers.ratePerSec'),
      },
      followers,
    ],
    // Enough resizers to publish all posts.
    knobs: { 'readers.ratePerSec': 1, 'resizers.workers': 32 },
    ...WORK,
    expected: {
      ordering: [['hybrid-by-activity'], ['pull'], ['push', 'hybrid-by-followers']],
      why: 'Push fills feeds that are rarely read. Hybrid by activity is given the true rates, and so here pulls most authors.',
      source: FEEDING_FRENZY,
    },
  },
];
