// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { transition } from 'xstate';
import { nextState } from '../machine';
import { leaseChart, leaseMachine, type LeaseEvent, type LeaseStateName } from './index';
import { compiled } from './machine';

const MODES = ['without', 'asking', 'holding'] as const;
const fact = fc.boolean();
const events: fc.Arbitrary<LeaseEvent> = fc.oneof(
  fc.record({ type: fc.constantFrom('ask' as const, 'letGo' as const, 'runOut' as const) }),
  fc.record({ type: fc.constant('answered' as const), enoughAgree: fact, isInTime: fact, isTaken: fact }),
);

describe('the machine of a lease', () => {
  it("[LE5] [MA1] the table follows XState's transition over every path", async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...MODES), fc.array(events, { maxLength: 40 }), (start, path) => {
        let snapshot = leaseMachine.resolveState({ value: start });
        let mode: LeaseStateName = start;
        for (const event of path) {
          [snapshot] = transition(leaseMachine, snapshot, event);
          mode = nextState(compiled, mode, event).to;
          expect(mode).toBe(snapshot.value);
        }
      }),
    );
  });

  it('[LE5] has these edges and no others', () => {
    expect(leaseChart.edges.map(({ from, event, guard, to }) => `${from} ${event} [${guard}] ${to}`)).toEqual(
      [
        'without ask [] asking',
        'asking answered [agreedInTime] holding',
        'asking answered [] asking',
        'asking letGo [] without',
        'holding answered [agreedInTime] holding',
        'holding answered [isTaken] without',
        'holding answered [] holding',
        'holding runOut [] without',
        'holding letGo [] without',
      ],
    );
  });
});
