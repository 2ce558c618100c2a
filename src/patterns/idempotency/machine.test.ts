// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { transition } from 'xstate';
import { nextState } from '../machine/index';
import { checkKey, createKeyStore, saveResponse, leaveInDoubt, release, type KeyStateName } from './index';
import { compiled, machine, type KeyEvent } from './machine';

const fact = fc.boolean();
const type = <T extends string>(name: T) => fc.constant(name);
const events: fc.Arbitrary<KeyEvent> = fc.oneof(
  fc.record({ type: type('request'), differs: fact, locks: fact }),
  fc.record({ type: type('processed') }),
  fc.record({ type: type('refused') }),
  fc.record({ type: type('unanswered'), doubt: fc.constantFrom('again', 'done', 'locked') }),
);
const MODES = ['unknown', 'inFlight', 'done'] as const;

describe('the machine of a key', () => {
  it("[MA1] the table follows XState's transition over every path", async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...MODES), fc.array(events, { maxLength: 20 }), (start, path) => {
        let snapshot = machine.resolveState({ value: start });
        let mode: KeyStateName = start;
        for (const event of path) {
          [snapshot] = transition(machine, snapshot, event);
          mode = nextState(compiled, mode, event).to;
          expect(mode).toBe(snapshot.value);
        }
      }),
    );
  });

  it('is what the store goes by: a key is always in the mode the machine says', async () => {
    await fc.assert(
      fc.property(fc.array(events, { maxLength: 20 }), (path) => {
        const store = createKeyStore();
        let mode: KeyStateName = 'unknown';
        for (const event of path) {
          mode = nextState(compiled, mode, event).to;
          const rules = {
            locks: event.type === 'request' && event.locks,
            checksFingerprint: false,
            ttlUs: Infinity,
          };
          if (event.type === 'request') checkKey(store, rules, 'a', 1, 0);
          else if (event.type === 'processed') saveResponse(store, 'a', 1, null, 0);
          else if (event.type === 'refused') release(store, 'a');
          else leaveInDoubt(store, 'a', event.doubt);
          expect(store.records.get('a')?.mode ?? 'unknown').toBe(mode);
        }
      }),
    );
  });
});
