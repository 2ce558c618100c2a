/** Tests random combinations of knobs, faults and changes of knobs during the run. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import { ScenarioProblem, type KnobValues } from '../../scenario/model/build';
import { LATENCY_KNOB } from '../../scenario/model/link-settings';
import { EMPTY_VALUE } from '../../scenario/text/words';
import { userActionsOf, ACTION_SEC } from './user-actions';
import { extremesOf } from './knobs';
import type { OpenedLab } from './open-lab';
import { problemsOf, sessionOf, type RunParts } from './runs';

const RUNS = isLong ? 300 : 3;
const UNTIL_SEC = 10;
/** Some knobs create very much traffic. So a run ends after this many events at the latest. */
const EVENTS = 50_000;

/** The times of an action in milliseconds: a random start, and a short or long interval between its steps. */
interface Pace {
  fromMs: number;
  stepMs: number;
}

function paced(words: string, { fromMs, stepMs }: Pace): string {
  return words.replace(/^(\d+)s/, (_whole, sec: string) => {
    return `${fromMs + (Number(sec) - ACTION_SEC) * stepMs}ms`;
  });
}

function partsFor({ lab }: OpenedLab): fc.Arbitrary<RunParts> {
  const knobs = fc.constantFrom(...extremesOf(lab));
  const pace = fc.record({ fromMs: fc.nat(7_000), stepMs: fc.constantFrom(20, 1_000) });
  const action = fc.tuple(fc.constantFrom(...userActionsOf(lab)), pace);
  const turned = fc.tuple(knobs, pace);
  return fc
    .record({
      knobs: fc.array(knobs, { maxLength: 3 }),
      actions: fc.array(action, { minLength: 1, maxLength: 4 }),
      turns: fc.array(turned, { maxLength: 2 }),
      seed: fc.nat(),
    })
    .map(({ knobs, actions, turns, seed }) => ({
      knobs: Object.assign({}, ...knobs) as KnobValues,
      inputs: [
        ...actions.flatMap(([{ inputs }, at]) => inputs.map((words) => paced(words, at))),
        ...turns.flatMap(([values, { fromMs }]) =>
          Object.entries(values)
            .filter(([target]) => target !== LATENCY_KNOB)
            .map(
              ([target, value]) => `${fromMs}ms set ${target} ${value === '' ? EMPTY_VALUE : String(value)}`,
            ),
        ),
      ],
      seed,
    }));
}

export function testRandomUse(opened: OpenedLab): void {
  it('goes on, with its books in order', async () => {
    const goesOn = (parts: RunParts): void => {
      let session;
      try {
        session = sessionOf(opened.lab, parts);
      } catch (error) {
        // An invalid combination must be refused with a sentence.
        expect(error).toBeInstanceOf(ScenarioProblem);
        return;
      }
      session.sim.advance(UNTIL_SEC * US_PER_S, EVENTS);
      // Time passes. The last event does not tell: a run whose clients crash at 0 s may have none after that.
      expect(session.sim.nextUs()).toBeGreaterThan(US_PER_MS);
      expect(problemsOf(session)).toEqual([]);
    };
    await fc.assert(fc.property(partsFor(opened), goesOn), { seed: 7, numRuns: RUNS });
  });
}
