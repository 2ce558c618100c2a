import type { Experiment } from '../../scenario/lab/types';
import { spelled } from '../claim-words';

export const LIMITS = {
  twoWritersConflicts: 50,
  recoveryEvents: 100,
  snapshotQueryEvents: 20,
  fullQueryEvents: 50,
  rebuildLagEvents: 1000,
  anyWriterConflicts: 100,
};

export const experiments: readonly Experiment[] = [
  {
    id: 'two-writers',
    title: 'Two services change the same accounts',
    expect: `Each service often decides on stale data. More than ${LIMITS.twoWritersConflicts} appends are rejected and retried, and no invariant is violated. Without an expected version none is rejected, updates are lost, and an account is overdrawn.`,
    // Only a low balance can be overdrawn, so withdrawals outweigh deposits.
    knobs: {
      'users.routing': 'any',
      'users.accounts': 2,
      'users.meanEuros': 400,
      'users.withdrawRatio': 0.7,
    },
    beside: { title: 'no expected version', knobs: { 'services.noExpectedVersion': true } },
    untilSec: 30,
    nodes: ['store'],
  },
  {
    id: 'overdraft',
    title: 'Withdraw more than the balance',
    expect:
      'Nine of ten commands withdraw up to 400 €. After a while most are rejected. A rejected command writes no event, and no account falls below 0 €.',
    knobs: { 'users.withdrawRatio': 0.9, 'users.meanEuros': 200 },
    untilSec: 40,
    pace: 2,
    nodes: ['service-1'],
  },
  {
    id: 'crash',
    title: 'Both services lose their memory',
    expect: `Accounts of 1,000 events are loaded from a snapshot and fewer than ${LIMITS.recoveryEvents} events. Without snapshots all events are replayed, and tail latency rises by more than a second.`,
    knobs: { 'store.pastEvents': 1000, 'services.replayTimeMs': 2, 'users.pastRatio': 0 },
    inputs: ['10s..11s crash service-1', '10s..11s crash service-2'],
    beside: { title: 'no snapshots', knobs: { 'services.snapshotEvery': 0 } },
    untilSec: 20,
    nodes: ['service-1', 'service-2'],
  },
  {
    id: 'time-travel',
    title: 'Read a past balance',
    expect: `Every temporal query is correct. With snapshots every 20 events it replays fewer than ${LIMITS.snapshotQueryEvents} events on average, without them more than ${LIMITS.fullQueryEvents}.`,
    knobs: {
      'users.pastRatio': 0.5,
      'users.readRatio': 0,
      'users.accounts': 2,
      'store.pastEvents': 1,
      'services.snapshotEvery': 20,
    },
    beside: { title: 'no snapshots', knobs: { 'services.snapshotEvery': 0 } },
    untilSec: 60,
    pace: 4,
    nodes: ['users'],
  },
  {
    id: 'old-events',
    title: 'Events with an old schema',
    expect:
      'Old events count euros, and upcasters convert them to cents. Without upcasters the balances are too low, and withdrawals are rejected that should be accepted.',
    beside: { title: 'no upcasters', knobs: { 'services.withoutUpcasters': true } },
    knobs: { 'users.meanEuros': 300 },
    untilSec: 30,
    nodes: ['service-1'],
  },
  {
    id: 'one-writer',
    title: 'One writer per account',
    expect: `When each account belongs to one service, no append is rejected. When any service may get a command, more than ${LIMITS.anyWriterConflicts} are, and p99 latency is higher.`,
    beside: { title: 'any service', knobs: { 'users.routing': 'any' } },
    untilSec: 30,
    pace: 2,
    nodes: ['users'],
  },
  {
    id: 'read-model-crash',
    title: 'The read model crashes',
    expect:
      'After four seconds the read model is dozens of events behind. It catches up and is correct. When it ' +
      'saves its position (checkpoint) before its balances, it skips events and stays wrong.',
    knobs: { 'store.pastEvents': 10, 'balances.applyTimeMs': 30 },
    // The read model is slowed down first, so that the crash comes in the middle of a batch.
    inputs: ['11.3s..12.3s slow balances 100', '12.3s..16.3s crash balances'],
    beside: { title: 'position first', knobs: { 'balances.savesPositionFirst': true } },
    untilSec: 30,
    pace: 2,
    nodes: ['balances'],
  },
  {
    id: 'rebuild',
    title: 'Rebuild the read model',
    expect: `The read model deletes its data and applies 2,000 events from the first one on. For a second it is more than ${spelled(LIMITS.rebuildLagEvents)} events behind. Nothing else is affected.`,
    inputs: ['8s do balances rebuild'],
    untilSec: 20,
    nodes: ['balances'],
  },
  {
    id: 'without-event',
    title: 'A change without an event',
    expect:
      'A fee is subtracted in memory but not written as an event. Memory and replay differ from the first withdrawal on, so a crash would lose the fee.',
    knobs: { 'services.changesWithoutEvent': true },
    beside: { title: 'every change is an event', knobs: { 'services.changesWithoutEvent': false } },
    untilSec: 16,
    nodes: ['service-1'],
  },
  {
    id: 'snapshot-version',
    title: 'A snapshot without a version',
    expect:
      'After a crash all events are added again to a snapshot that already contains them. Balances double, and accounts pay out money that they do not have. With a version no event counts twice.',
    knobs: {
      'services.snapshotsWithoutVersion': true,
      'users.withdrawRatio': 0.8,
      'users.meanEuros': 300,
    },
    inputs: ['8s..9s crash service-1'],
    beside: { title: 'with a version', knobs: { 'services.snapshotsWithoutVersion': false } },
    untilSec: 30,
    pace: 2,
    nodes: ['service-1'],
  },
];
