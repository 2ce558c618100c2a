// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { transition } from 'xstate';
import { nextState } from '../machine';
import {
  supervisionChart,
  supervisionMachine,
  type SupervisionEvent,
  type SupervisionStateName,
} from './index';
import { compiled } from './machine';

const MODES = ['ready', 'unready', 'doomed', 'starting'] as const;
const fact = fc.boolean();
const events: fc.Arbitrary<SupervisionEvent> = fc.oneof(
  fc.record({ type: fc.constant('readinessPasses' as const), enoughPassed: fact }),
  fc.record({ type: fc.constant('livenessFails' as const), enoughFailed: fact }),
  fc.record({ type: fc.constant('readinessFails' as const), enoughFailed: fact, unreadyMeansDead: fact }),
  fc.record({ type: fc.constantFrom('livenessPasses' as const, 'restart' as const) }),
);

const unready = (unreadyMeansDead: boolean): SupervisionEvent => ({
  type: 'readinessFails',
  enoughFailed: true,
  unreadyMeansDead,
});
const dead: SupervisionEvent = { type: 'livenessFails', enoughFailed: true };
const well: SupervisionEvent = { type: 'readinessPasses', enoughPassed: true };

/** An event with its facts, and the state that follows. */
const EDGES: readonly (readonly [SupervisionStateName, SupervisionEvent, SupervisionStateName, string])[] = [
  ['ready', unready(true), 'doomed', 'unreadyMeansDead'],
  ['ready', unready(false), 'unready', 'enoughFailed'],
  ['ready', dead, 'doomed', 'enoughFailed'],
  ['unready', well, 'ready', 'enoughPassed'],
  ['unready', unready(true), 'doomed', 'unreadyMeansDead'],
  ['unready', dead, 'doomed', 'enoughFailed'],
  ['doomed', { type: 'restart' }, 'starting', ''],
  ['starting', { type: 'livenessPasses' }, 'unready', ''],
  ['starting', well, 'ready', 'enoughPassed'],
  ['starting', dead, 'doomed', 'enoughFailed'],
];

describe('the machine of supervision', () => {
  it("[CK4] [MA1] the table follows XState's transition over every path", async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...MODES), fc.array(events, { maxLength: 40 }), (start, path) => {
        let snapshot = supervisionMachine.resolveState({ value: start });
        let mode: SupervisionStateName = start;
        for (const event of path) {
          [snapshot] = transition(supervisionMachine, snapshot, event);
          mode = nextState(compiled, mode, event).to;
          expect(mode).toBe(snapshot.value);
        }
      }),
    );
  });

  it.each(EDGES)('[CK4] from %s on %o to %s [%s]', (from, event, to, guard) => {
    expect(nextState(compiled, from, event)).toMatchObject({ to, guard, taken: true });
  });

  it('[CK4] has these edges and no others', () => {
    const expected = EDGES.map(([from, { type }, to, guard]) => ({ from, event: type, guard, to }));
    expect(supervisionChart.edges).toMatchObject(expected);
  });

  it('[CK7] readiness dooms nobody but by the mistake', () => {
    const doomed = supervisionChart.edges.filter(
      ({ to, event }) => to === 'doomed' && /^readiness/.test(event),
    );
    expect(new Set(doomed.map(({ guard }) => guard))).toEqual(new Set(['unreadyMeansDead']));
  });
});
