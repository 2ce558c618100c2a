/** Systems come back when their faults have ended. */
import { beforeAll, describe, expect, it } from 'vitest';
import type { Recovery } from '../nodes/replication/view';
import { runViewOf } from '../run/metrics/view';
import { loadAllParts } from '../scenario/model/parts';
import { lab as chat } from './chat/lab';
import { lab as consistentHashing } from './consistent-hashing/lab';
import { lab as eventSourcing } from './event-sourcing/lab';
import { lab as multiRegion } from './multi-region/lab';
import { runFor } from './testing/runs';

beforeAll(loadAllParts);

describe('regions', { timeout: 60_000 }, () => {
  it.each([[['10s..30s pause witness']], [['10s..30s crash east', '10s..30s crash west']]])(
    'have one primary within seconds after %s',
    (inputs) => {
      expect(runViewOf(runFor(multiRegion, 50, { inputs })).count('errorsPerSec', 35)).toBe(0);
    },
  );

  it.each([
    ['1s crash witness', 'witness is down'],
    ['1s pause witness', 'witness is paused'],
    ['1s cut west<->witness', 'witness is partitioned from west'],
    ['1s crash west', 'no other region runs'],
  ])('say that the promotion is stuck after %s', (fault, stuck) => {
    const session = runFor(multiRegion, 16, { inputs: ['1s crash east', fault.replace('1s', '1s..17s')] });
    expect(runViewOf(session).picture<Recovery>('recovery').loss).toMatchObject({ stuck });
    session.advance(30_000_000);
    expect(runViewOf(session).picture<Recovery>('recovery').loss).toMatchObject({ stuck: null });
  });
});

it('the clients of a chat spread over the gateways when all have failed', { timeout: 60_000 }, () => {
  const run = runViewOf(runFor(chat, 60, { inputs: ['5s..15s crash gateway1', '5s..15s crash gateway2'] }));
  for (const gateway of ['gateway1', 'gateway2'])
    expect(run.mean(`${gateway}.connections`, 59) / 20_000).toBeCloseTo(0.5, 1);
});

it('a service that makes one attempt still learns the events that it has missed', () => {
  const inputs = ['2s..6s latency service-2<->store 1s'];
  const session = runFor(eventSourcing, 25, { inputs, knobs: { 'services.maxAttempts': 1 } });
  expect(runViewOf(session).count('errorsPerSec', 15)).toBe(0);
});

it('a router that bounds the load forgets lost requests, even without a timeout', () => {
  const knobs = { 'router.bound': 'inFlight', 'router.nodeTimeoutMs': 0 };
  const run = runViewOf(runFor(consistentHashing, 15, { knobs, inputs: ['1s..4s isolate node-1'] }));
  expect(run.count('errorsPerSec')).toBeGreaterThan(0);
  expect(run.count('router.requests.dropped')).toBe(run.count('errorsPerSec'));
});

it(
  'the clients of a chat spread over the gateways when they start again and are refused',
  { timeout: 60_000 },
  () => {
    const run = runViewOf(runFor(chat, 35, { inputs: [1, 2, 3, 4, 5].map((i) => `1s..7s crash crowd${i}`) }));
    for (const gateway of ['gateway1', 'gateway2'])
      expect(run.mean(`${gateway}.connections`, 34) / 20_000).toBeCloseTo(0.5, 1);
  },
);
