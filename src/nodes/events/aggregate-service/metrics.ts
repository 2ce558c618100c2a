import type { MetricSpec } from '../../../kernel/contract';

export const aggregateServiceMetrics = {
  accepted: { type: 'counter', unit: 'commands', help: 'commands that produced events', better: 'more' },
  refused: {
    type: 'counter',
    unit: 'commands',
    help: 'commands that the account refused, without an event',
    better: 'neither',
  },
  conflicts: {
    type: 'counter',
    unit: 'appends',
    help: 'appends refused because another service appended first',
    better: 'less',
  },
  loads: {
    type: 'counter',
    unit: 'loads',
    help: 'accounts loaded into memory by a full replay',
    better: 'less',
  },
  wrongLoads: {
    type: 'counter',
    unit: 'loads',
    help: 'accounts loaded from a snapshot together with events that it includes already',
    better: 'less',
  },
  snapshotsTaken: {
    type: 'counter',
    unit: 'snapshots',
    help: 'snapshots sent to the store',
    better: 'neither',
  },
  pastAnswered: {
    type: 'counter',
    unit: 'questions',
    help: 'queries about the past that were answered',
    better: 'more',
  },
  eventsReplayed: {
    type: 'histogram',
    unit: 'events',
    help: 'events replayed to load an account or to find an earlier balance',
    better: 'less',
  },
  loadTimeMs: {
    type: 'histogram',
    unit: 'ms',
    help: 'time to load an account, including reading and replaying',
    better: 'less',
  },
  waiting: {
    type: 'gauge',
    of: 'memory',
    unit: 'commands',
    help: 'commands that wait for an earlier command on the same account',
    better: 'less',
  },
} as const satisfies Readonly<Record<string, MetricSpec>>;
