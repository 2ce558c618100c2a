import { int, ref } from '../../../kernel/index';
import { passingParams } from '../../toolkit/passing-on';

export const shardRouterParams = {
  shards: ref({ title: 'Shards', help: 'The group of shards that store the keys.', restarts: true }),
  directory: ref({
    title: 'Directory',
    help: 'With directory sharding, the planner in which the router looks up every request. Set to empty, the router uses its cached map.',
    defaultsTo: { kind: 'shard-planner', same: 'shards', where: { scheme: 'directory' } },
    restarts: true,
  }),
  shardTimeoutMs: int({
    title: 'Shard timeout',
    help: 'How long the router waits for a shard or the directory.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 1500,
    logScale: true,
  }),
  tries: int({
    title: 'Attempts',
    help: 'How many times the router looks for the shard of a key before it gives up.',
    unit: '',
    min: 1,
    max: 1000,
    default: 10,
    high: 'no client waits for so many attempts.',
    logScale: true,
    advice: [{ is: [1], says: 'A request that reaches the old owner of a key fails.' }],
  }),
  retryMs: int({
    title: 'Retry delay',
    help: 'Pause after a shard has rejected a request and the router knows no newer map.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 100,
    low: 'the router would send requests without a pause.',
    logScale: true,
  }),
  ...passingParams,
};
