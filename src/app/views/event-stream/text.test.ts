import { expect, it } from 'vitest';
import type { EventStream, FoldedState } from '../../../nodes/events/view';
import { nodeSnapshot } from '../cluster/testing/node-snapshot';
import { readersOf, describeEvent, describeReplay, formatSchema, formatEventTime } from './text';

const event = {
  version: 4,
  position: 40,
  atUs: -5_000_000,
  type: 'Deposited',
  schema: 1,
  text: 'cents 1200, channel unknown',
  written: 'euros 12',
  command: 0,
  change: '+12.00 €',
  balance: '30.00 €',
};
const fresh = { ...event, atUs: 2_314_000, schema: 3, written: '' };

it('an event says what happened, when, and in which schema it was written', () => {
  expect(describeEvent(event, 3, ['balances', 'service-1'], true)).toBe(
    '4: Deposited cents 1200, channel unknown, before the start, written in schema 1, read in 3, snapshot here, balances and service-1 are here',
  );
  expect(describeEvent({ ...fresh, text: '' }, 3, [], false)).toBe('4: Deposited, at 2.314 s, schema 3');
  expect([event, fresh].map((one) => formatSchema(one, 3))).toEqual(['v1 → v3', 'v3']);
  expect([event, fresh].map(({ atUs }) => formatEventTime(atUs))).toEqual(['before', '2.314 s']);
});

it('readers are the nodes that tell versions, of this stream', () => {
  const glances = [
    nodeSnapshot<EventStream>('a', { role: 'reader', versions: { x: 3 } }),
    nodeSnapshot<EventStream>('b', { role: 'reader', versions: { y: 4 } }),
    nodeSnapshot<EventStream>('c', null),
  ];
  expect(readersOf(glances, 'x')).toEqual([{ id: 'a', version: 3 }]);
});

it('a state says what it took', () => {
  const state = (version: number, snapshot: number, replayed: number): FoldedState => ({
    version,
    snapshot,
    replayed,
    atUs: null,
    fields: [],
  });
  expect(
    [state(0, 0, 0), state(7, 0, 7), state(100, 100, 0), state(101, 100, 1)].map(describeReplay),
  ).toEqual([
    'Before the first event.',
    'Replayed: 7 events, from the first.',
    'The snapshot at 100, nothing to replay.',
    'Replayed: 1 event after the snapshot at 100.',
  ]);
});
