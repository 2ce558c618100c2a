/** Plays against the judge: random and greedy edits of the start, the reference and the tempting designs. */
import * as fc from 'fast-check';
import { costOf } from '../../builder/cost';
import { breachOf } from '../../builder/limits';
import { finished, pick } from '../../builder/testing/random';
import { runToCompletion } from '../../run/grading/run-guide';
import { builtIn as kinds } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import { admit } from '../runs/admit';
import { canonical } from '../shared/fairness';
import { trierOf } from '../runs/seed';
import type { Challenge, Tried } from '../shared/types';
import { holdsIn } from '../shared/verdict';
import { drawn } from './judged';
import { MOVES, newWay, type Choose } from './moves';
import { isSound } from './sound';
import { TEMPTING } from './tempting';

/** After so many edits in a row without a new design, a challenge counts as played out. */
const MOST_IDLE = 400;

export interface Played {
  design: Scenario;
  /** The runs of the first seed, up to the first one that fails. */
  runs: Tried[];
  holds: boolean;
  /** How far it is from its targets; 0 when it meets them. */
  gap: number;
}

function play(challenge: Challenge, design: Scenario): Played {
  const runs = runToCompletion(
    trierOf(kinds, { challenge, scenario: design }, (run) => !holdsIn(challenge, run))(1),
  );
  const gaps = runs
    .flatMap(({ figures }) => figures)
    .map(({ target, value, miss }) => {
      const { atLeast, atMost = 0 } = challenge.targets[target];
      if (!miss || value === null) return Number(value === null);
      return atLeast === undefined ? 1 - (atMost + 1) / (value + 1) : 1 - value / atLeast;
    });
  const holds = runs.every((run) => holdsIn(challenge, run));
  return { design, runs, holds, gap: holds ? 0 : gaps.reduce((a, b) => a + b, 0) || 1 };
}

function edited(challenge: Challenge, design: Scenario, choose: Choose, move = choose(MOVES)): Scenario {
  const edit = move(design, choose, challenge);
  const next = edit.ok && breachOf(kinds, challenge, design, edit.value) === null ? edit.value : design;
  return choose([true, false]) ? next : edited(challenge, next, choose);
}

/** Different designs that keep the budget and the rules. A challenge with few settings may have fewer than `count`. */
export async function search(challenge: Challenge, count: number, seed: number): Promise<Played[]> {
  const numbers = (
    await fc.sample(fc.noBias(fc.iterator(fc.nat(999_999), { minLength: Infinity })), { seed, numRuns: 1 })
  )[0];
  const choose: Choose = (all) => pick(all, Number(numbers.next().value));
  const [start, ...known] = [{}, challenge.reference, ...Object.values(TEMPTING[challenge.id])].map(
    (sketch) => drawn(challenge, sketch),
  );
  const origins = [start, finished(start), ...known];
  const seen = new Set(origins.map((one) => canonical(admit(kinds, challenge, one).scenario.nodes)));
  const all: Played[] = [];
  for (let idle = 0; all.length < count && idle < MOST_IDLE; idle++) {
    // In turn: any edit; a new way from the start; a cheaper winner; and twice, an unsound design that comes closer to the targets.
    const aim =
      idle > MOST_IDLE / 2 ? 'any' : pick(['any', 'new', 'cheap', 'unsound', 'unsound'], all.length);
    const fits = (design: Scenario): boolean => aim !== 'unsound' || !isSound(challenge, design);
    const best = all
      .toSorted((a, b) => a.gap - b.gap || costOf(a.design) - costOf(b.design))
      .map(({ design }) => design)
      .filter(fits)
      .slice(0, 4);
    const parent = aim === 'new' ? start : choose(aim === 'any' ? origins : [...best, choose(known)]);
    const design = edited(challenge, parent, choose, aim === 'new' ? newWay : undefined);
    if (design === parent || costOf(design) > challenge.budget || !fits(design)) continue;
    const { scenario, problems, broken } = admit(kinds, challenge, design);
    const mark = canonical(scenario.nodes);
    if (problems.length + Object.keys(broken).length > 0 || seen.has(mark)) continue;
    seen.add(mark);
    all.push(play(challenge, scenario));
    idle = 0;
  }
  return all;
}
