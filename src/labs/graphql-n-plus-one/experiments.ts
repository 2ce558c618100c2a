import type { Experiment } from '../../scenario/lab/types';

const BATCHING = { 'api.batches': true };

export const experiments: readonly Experiment[] = [
  {
    id: 'n-plus-one',
    title: 'N + 1',
    expect: 'Ten users with their posts take 1 + 10 SQL queries. With batching they take 2.',
    knobs: { 'api.query': 'posts' },
    beside: { title: 'with batching', knobs: BATCHING },
    untilSec: 8,
    nodes: ['api'],
  },
  {
    id: 'slow-database',
    title: 'A slow database',
    expect:
      'The SQL queries of the feed exhaust the connection pool. The feed fails, and the profile page queues ' +
      'behind it. With batching nothing fails.',
    inputs: ['3s slow db 5'],
    beside: { title: 'with batching', knobs: BATCHING },
    untilSec: 15,
    nodes: ['db', 'profile'],
  },
  {
    id: 'larger-pool',
    title: 'More connections',
    expect:
      'With 30 connections instead of 5 the feed is faster, but not six times: its SQL queries now queue in the database.',
    knobs: { 'api.connections': 30 },
    beside: { title: '5 connections', knobs: { 'api.connections': 5 } },
    untilSec: 8,
    nodes: ['api', 'db'],
  },
  {
    id: 'same-authors',
    title: 'Twelve posts, four authors',
    expect:
      'Without batching, a per-request cache loads every author once: 1 + 4 SQL queries instead of 1 + 12.',
    knobs: { 'api.query': 'authors' },
    beside: { title: 'without a cache', knobs: { 'api.caches': false } },
    untilSec: 8,
    nodes: ['api'],
  },
  {
    id: 'wrong-order',
    title: 'Rows in the wrong order',
    expect:
      'A loader that trusts the order of the rows gives comments to the wrong posts, and no request fails. A loader that sorts them by key does not.',
    knobs: { ...BATCHING, 'api.trustsOrder': true },
    beside: { title: 'sorted by key', knobs: { 'api.trustsOrder': false } },
    untilSec: 8,
    nodes: ['api'],
  },
  {
    id: 'shared-loaders',
    title: 'One loader for all users',
    expect:
      'Loaders that outlive their request show the private draft of the first user to the others. New loaders for each request do not.',
    knobs: { ...BATCHING, 'api.query': 'drafts', 'api.keepsLoaders': true },
    beside: { title: 'new loaders', knobs: { 'api.keepsLoaders': false } },
    untilSec: 8,
    nodes: ['api'],
  },
  {
    id: 'aliases',
    title: 'A hundred aliases',
    expect:
      'A query with 100 aliases is only two levels deep, so the depth limit lets it exhaust the pool. A node limit of 1,000 rejects it before its first SQL query.',
    knobs: { ...BATCHING, 'api.query': 'aliases', 'api.depthLimit': 2, 'api.nodeLimit': 5000 },
    beside: { title: 'at most 1,000 nodes', knobs: { 'api.nodeLimit': 1000 } },
    untilSec: 8,
    nodes: ['api', 'feed'],
  },
];
