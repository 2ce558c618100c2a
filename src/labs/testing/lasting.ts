/** What is meant not to come back. An entry must still be needed: its example has to fall short. */
import type { KnobValues } from '../../scenario/model/build';
import type { Trial } from './recovery';

export type Lasting = {
  system: string;
  why: string;
  example: Trial;
} & (
  | {
      /** The entry excuses a trial only if the same trial comes back with these knobs. */
      remedy: KnobValues;
    }
  | {
      /** The entry excuses the shares of this group, and never missing answers. */
      group: string;
      /** It does so only after a fault that matches this. */
      after: RegExp;
    }
);

const plain = (...faults: string[]): Trial => ({ knobs: {}, faults });

export const LASTING: readonly Lasting[] = [
  {
    system: 'chat',
    why: 'A connection stays where it is. A gateway that is back gets only those who connect later.',
    example: plain('10s..30s kill gateway1'),
    group: 'gateways',
    after: /gateway|partition|isolate crowd|pause crowd|drift crowd/,
  },
  {
    system: 'raft',
    why: 'A vote waits for two disks, which takes about an election timeout. So a leader is elected only by luck.',
    example: { knobs: { 'servers.diskMs': 200 }, faults: ['20s..25s crash s1'] },
    remedy: { 'servers.electionTimeoutMaxMs': 3000 },
  },
  {
    system: 'paxos',
    why: 'Heartbeats are so rare that the leader keeps changing, even without faults. So the shares are a matter of chance.',
    example: {
      knobs: { 'servers.heartbeatMs': 5000 },
      faults: ['15s..20s loss s3<->s5 0.1', '10s..15s partition s5,s3 | s1,s2,s4,c1,c2'],
    },
    remedy: { 'servers.heartbeatMs': 100 },
  },
  {
    system: 'zab',
    why: 'A client keeps its session at the server to which it has moved, as with ZooKeeper.',
    example: plain('15s..16s partition s5,c1 | s1,s2,s3,s4,c2'),
    group: 'servers',
    after: /\b[sc]\d/,
  },
  {
    system: 'retries',
    why: 'Retries keep the service overloaded after their cause has ended. This storm is the subject of the lab.',
    example: {
      knobs: {
        'clients.retryBackoff': 'immediate',
        'clients.retryBudget': false,
        'api.queueCapacity': 10_000,
      },
      faults: ['10s..20s pause api'],
    },
    remedy: { 'clients.retry': false },
  },
  {
    system: 'retries',
    why: 'A queue of 10,000 places holds minutes of work that nobody waits for.',
    example: { knobs: { 'api.queueCapacity': 10_000 }, faults: ['10s..30s spike clients 10'] },
    remedy: { 'api.queueCapacity': 40 },
  },
  {
    system: 'circuit-breaker',
    why: 'Without a timeout, each worker waits for its lost call for ever. The knob is there to show that.',
    example: { knobs: { 'caller.downstreamTimeout': false }, faults: ['10s..30s crash dependency'] },
    remedy: { 'caller.downstreamTimeout': true },
  },
  {
    system: 'cascading-failure',
    why: 'Leaked connections never return to the pool. The knob is there to show that.',
    example: {
      knobs: { 'shop.connectionsLeak': true, 'shop.downstreamTimeoutMs': 1000 },
      faults: ['10s..30s crash reviews'],
    },
    remedy: { 'shop.connectionsLeak': false },
  },
  {
    system: 'health-checks',
    why: 'The liveness probe restarts a slow server during each start. An experiment of the lab shows that.',
    example: { knobs: { 'servers.startMs': 20_000 }, faults: ['15s..20s crash s1'] },
    remedy: { 'ops.startUpMs': 70_000 },
  },
  {
    system: 'consistent-hashing',
    why: 'A database that slows down under load answers after the timeout, so no cache is refilled and the load stays.',
    example: { knobs: { 'db.slowsDown': true }, faults: ['10s..11s spike clients 5'] },
    remedy: { 'db.slowsDown': false },
  },
  {
    system: 'consistent-hashing',
    why: 'One worker is overloaded even without faults. Only expired entries are served then, and a crash loses them.',
    example: {
      knobs: { 'db.workers': 1, 'nodes.servesTooOld': true },
      faults: [0, 1, 2, 3, 4].map((i) => `15s..20s crash node-${i}`),
    },
    remedy: { 'db.workers': 2 },
  },
  {
    system: 'news-feed.scenario.json',
    why: 'Without a timeout, each worker waits for its lost call for ever.',
    example: { knobs: { 'api.downstreamTimeout': false }, faults: ['10s..30s crash new-posts'] },
    remedy: { 'api.downstreamTimeout': true, 'fan-out.downstreamTimeout': true },
  },
];
