import type { Lab } from '../../scenario/lab/types';
import { capacity } from './capacity';
import { experiments } from './experiments';
import { scenario } from './scenario';

export const lab: Lab = {
  invitation: {
    is: 'Resizers scale each photo, and workers fan it out to the feeds of 75 followers.',
    try: 'But nova has 100,000 followers: let her post.',
  },
  firstBreak: 'do posts celebrity',
  scenario,
  knobs: [
    { target: 'posts.way', section: 'Feed' },
    { target: 'posts.pullsAbove', section: 'Feed' },
    { target: 'posts.queryMs', range: [0, 20], section: 'Feed' },
    { target: 'posts.pullCost', section: 'Feed' },
    { target: 'posts.looksPerPost', section: 'Feed' },
    { target: 'writers.writesPerSec', range: [100, 1_000_000], section: 'Feed' },
    { target: 'writers.present', title: 'Fan-out workers', range: [1, 4], section: 'Feed' },
    { target: 'posts.trustsIds', section: 'Feed' },
    { target: 'posts.showsAnswersEarly', section: 'Feed' },
    { target: 'posts.celebrityFollowers', section: 'Users' },
    { target: 'posts.followers', section: 'Users' },
    { target: 'posts.hotFollows', section: 'Users' },
    { target: 'posts.followsLimit', section: 'Users' },
    { target: 'readers.ratePerSec', title: 'Traffic from readers', range: [1, 200], section: 'Users' },
    { target: 'authors.ratePerSec', title: 'Traffic from authors', range: [0, 50], section: 'Users' },
    { target: 'cache.capacity', title: 'Profiles in the cache', range: [1, 1000], section: 'Users' },
    { target: 'photos.uploadMs', range: [0, 900], section: 'Photos' },
    { target: 'jobs.maxAttempts', title: 'Attempts per job', range: [1, 20], section: 'Photos' },
    { target: 'resizers.workers', title: 'Workers per resizer', range: [1, 32], section: 'Photos' },
    { target: 'resizers.serviceTimeMs', title: 'Resize time', range: [1, 2000], section: 'Photos' },
    { target: 'resizers.serviceShape', title: 'Resize time distribution', section: 'Photos' },
    { target: 'posts.readyEarly', section: 'Photos' },
  ],
  mainKnobs: [
    'posts.way',
    'posts.celebrityFollowers',
    'writers.present',
    'writers.writesPerSec',
    'photos.uploadMs',
  ],
  charts: [
    {
      id: 'behind',
      title: 'Fan-out lag',
      unit: 's',
      help: 'The age of the oldest post that is not in all its feeds yet, in whole seconds.',
      top: 1,
      series: [{ label: 'oldest post', metric: 'posts.behindSec', stat: 'highest', colour: 'warn' }],
    },
    {
      id: 'old',
      title: 'Stale feed reads',
      unit: '/s',
      help: 'All reads, and those while a worker was a second or more behind.',
      series: [
        { label: 'all reads', metric: ['f1.looks', 'f2.looks', 'f3.looks'], stat: 'rate', colour: 'muted' },
        { label: 'stale feeds', metric: 'oldLooks', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'work',
      title: 'Fan-out work',
      unit: '/s',
      help: 'Ids written into feeds, and authors queried for their newest posts.',
      series: [
        { label: 'feed writes', metric: 'feedWrites', stat: 'rate', colour: 'calm' },
        { label: 'authors queried', metric: 'posts.authorsAsked', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'cost',
      title: 'Cost by strategy',
      unit: '/s',
      help: 'Feed writes and authors queried, as each strategy would need them for the same traffic. Posts of nova are left out.',
      series: [
        { label: 'push', metric: 'posts.pushCost', stat: 'rate', colour: 'calm' },
        { label: 'pull', metric: 'posts.pullCost', stat: 'rate', colour: 'warn' },
        { label: 'hybrid', metric: 'posts.hybridCost', stat: 'rate', colour: 'muted' },
        { label: 'per-follow', metric: 'posts.followCost', stat: 'rate', colour: 'good' },
      ],
    },
    {
      id: 'hot',
      title: 'The hot feed',
      unit: '/s',
      help: 'Posts for the one reader who follows very many authors, if there is such a reader.',
      series: [
        { label: 'written', metric: 'hotWrites', stat: 'rate', colour: 'calm' },
        { label: 'dropped', metric: 'posts.hotGaps', stat: 'rate', colour: 'warn' },
      ],
    },
    {
      id: 'photos',
      title: 'Photos',
      unit: '/s',
      help: 'Photos posted, photos that became ready, and resize jobs that found no original.',
      series: [
        { label: 'posted', metric: 'posts.posted', stat: 'rate', colour: 'muted' },
        { label: 'ready', metric: 'posts.ready', stat: 'rate', colour: 'good' },
        { label: 'jobs too early', metric: 'photos.tooEarly', stat: 'rate', colour: 'bad' },
      ],
    },
  ],
  hits: { of: 'user profiles' },
  views: ['capacity', 'matrix', 'follow-plane', 'waterfall'],
  opening: {
    cards: ['readers', 'f1', 'w4', 'posts'],
    columns: [1, 1, 2],
    opened: [
      { id: 'readers', shows: ['feed-store:phone'], wide: 0.44, high: 0.6, apart: 100, isSpare: true },
      { id: 'f1', high: 2, apart: 176 },
      { id: 'w4', wide: 0.78, high: 2.5 },
      { id: 'posts', shows: ['feed-store:photo'], wide: 0.78, isSpare: true },
    ],
  },
  folded: ['users', 'feeds', 'writers', 'resizers'],
  parts: [
    {
      of: 'resizers',
      lab: 'work-queue',
      knobs: {
        'queue.maxAttempts': 'jobs.maxAttempts',
        'queue.backoffMs': 'jobs.backoffMs',
        'queue.visibilityTimeoutMs': 'jobs.visibilityTimeoutMs',
        'consumers.workers': 'resizers.workers',
        'consumers.serviceTimeMs': 'resizers.serviceTimeMs',
      },
    },
    {
      of: 'cache',
      lab: 'cache-patterns',
      knobs: {
        'cache.capacity': 'cache.capacity',
        'clients.ratePerSec': 'readers.ratePerSec',
        'clients.keys': 'readers.keys',
        'clients.keySkew': 'readers.keySkew',
        'db.serviceTimeMs': 'accounts.serviceTimeMs',
      },
    },
  ],
  capacity,
  invariants: ['ready-has-sizes', 'deleted-not-shown', 'answer-after-post'],
  experiments,
  code: [
    { title: 'Push or pull', file: 'patterns/feed/ways.ts', functions: ['fanOut'] },
    { title: 'A fan-out worker', file: 'patterns/feed/backlog.ts', functions: ['takeBatch'] },
    { title: 'Posting', file: 'nodes/social/post-store/posting.ts' },
    { title: 'The hot feed', file: 'patterns/feed/hot-feed.ts' },
    { title: 'Reading', file: 'nodes/social/post-store/reading.ts' },
  ],
};
