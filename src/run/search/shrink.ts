/**
 * Shrinks the faults of a search hit to those that are necessary, by delta debugging (Zeller and Hildebrandt,
 * *Simplifying and Isolating Failure-Inducing Input*, 2002). The seed stays the same, and the outcome still occurs
 * after every accepted simplification.
 */
import { isLasting, parseSides, type Input } from '../../kernel/shared/input';
import { US_PER_S } from '../../kernel/shared/time';
import { gridUs, faultArgsOf } from './schedule';
import type { SearchHit, Searcher } from './search';

/** The maximum number of runs spent on shrinking one hit. */
const MAX_RUNS = 400;

/**
 * One way to simplify a schedule. It gives candidates, the simplest first. Every accepted candidate is simpler, so
 * the process ends.
 */
type Pass = (hit: SearchHit, gridStepUs: number) => Iterable<readonly Input[]>;

const PASSES: readonly Pass[] = [removeFaults, shortenFault, weakenFault, narrowFault, roundFaultTime];

/** The first candidate of a round in which the outcome still occurs; null when there is none. */
type AcceptedCandidate = { hit: SearchHit; index: number } | null;

/** Yields rounds of candidates. The caller runs them, in one thread or several, and passes back the first that hits. */
export function* shrinkRounds(
  found: SearchHit,
  gridStepUs: number,
  maxRuns: number,
): Generator<(readonly Input[])[], void, AcceptedCandidate> {
  let [hit, runsLeft] = [found, maxRuns];
  // A simplification in a later pass may allow another one in an earlier pass.
  for (let changed = true; changed;) {
    changed = false;
    for (const pass of PASSES) {
      for (;;) {
        const candidates = [...pass(hit, gridStepUs)].slice(0, runsLeft);
        const simpler = yield candidates;
        runsLeft -= simpler ? simpler.index + 1 : candidates.length;
        if (!simpler) break;
        hit = simpler.hit;
        changed = true;
      }
    }
  }
}

/** Shrinks a hit. Yields the simplest hit after each run, so that the caller can stop or pause. */
export function* shrink(searcher: Searcher, found: SearchHit): Generator<SearchHit, SearchHit, undefined> {
  const rounds = shrinkRounds(found, gridUs(searcher.plan.untilUs), MAX_RUNS);
  let hit = found;
  for (let round = rounds.next(null); round.done !== true;) {
    let simpler: AcceptedCandidate = null;
    for (const [index, inputs] of round.value.entries()) {
      const atUs = searcher.firstUs(hit.seed, inputs);
      if (atUs >= 0) {
        hit = { seed: hit.seed, atUs, inputs };
        simpler = { hit, index };
      }
      yield hit;
      if (simpler) break;
    }
    round = rounds.next(simpler);
  }
  return hit;
}

/** Shrinks a hit completely. */
export function shrinkFully(searcher: Searcher, found: SearchHit): SearchHit {
  const steps = shrink(searcher, found);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** Candidates with all faults removed, then half of them, a quarter, and so on down to one. */
function* removeFaults({ inputs }: SearchHit): Generator<readonly Input[]> {
  for (let size = inputs.length; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < inputs.length; from += size) {
      yield inputs.filter((_, index) => index < from || index >= from + size);
    }
  }
}

function withInput(inputs: readonly Input[], index: number, change: Partial<Input>): Input[] {
  return inputs
    .map((input, i) => (i === index ? { ...input, ...change } : input))
    .sort((a, b) => a.atUs - b.atUs);
}

/** Candidates with one shorter fault: cut off at the hit, or reduced to its first or last half or three quarters. */
function* shortenFault({ inputs, atUs: hitUs }: SearchHit, gridStepUs: number): Generator<readonly Input[]> {
  for (const [index, { action, atUs, untilUs }] of inputs.entries()) {
    if (!isLasting(action)) continue;
    const hitEndUs = (Math.floor(hitUs / gridStepUs) + 1) * gridStepUs;
    if (untilUs === null || untilUs > hitEndUs) {
      if (hitEndUs > atUs) yield withInput(inputs, index, { untilUs: hitEndUs });
      continue;
    }
    const steps = Math.round((untilUs - atUs) / gridStepUs);
    for (const removedSteps of new Set([Math.floor(steps / 2), Math.floor(steps / 4)])) {
      if (removedSteps < 1) continue;
      yield withInput(inputs, index, { untilUs: untilUs - removedSteps * gridStepUs });
      yield withInput(inputs, index, { atUs: atUs + removedSteps * gridStepUs });
    }
  }
}

/** Candidates with a milder value of one fault, the mildest first. */
function* weakenFault({ inputs }: SearchHit): Generator<readonly Input[]> {
  for (const [index, { action, args }] of inputs.entries()) {
    const values = faultArgsOf(action);
    for (const value of values.slice(0, Math.max(0, values.indexOf(args[0])))) {
      yield withInput(inputs, index, { args: [value] });
    }
  }
}

/**
 * Candidates with one smaller fault: only one direction of a link, a partition without one of its nodes, or a cut
 * instead of a partition between two nodes.
 */
function* narrowFault({ inputs }: SearchHit): Generator<readonly Input[]> {
  for (const [index, { target }] of inputs.entries()) {
    const [from, to] = target.split('<->');
    if (to) {
      yield withInput(inputs, index, { target: `${from}->${to}` });
      yield withInput(inputs, index, { target: `${to}->${from}` });
    }
    const sides = parseSides(target) ?? [];
    if (sides.flat().length === 2) {
      yield withInput(inputs, index, { action: 'cut', target: sides.flat().join('<->') });
    }
    for (const [which, side] of sides.entries()) {
      if (side.length < 2) continue;
      for (const removedId of side) {
        const remainingSides = sides.map((ids, i) =>
          i === which ? ids.filter((id) => id !== removedId) : ids,
        );
        yield withInput(inputs, index, { target: remainingSides.map((ids) => ids.join(',')).join(' | ') });
      }
    }
  }
}

/** Candidates with one fault moved to a whole second, with the same length. */
function* roundFaultTime({ inputs }: SearchHit): Generator<readonly Input[]> {
  for (const [index, { atUs, untilUs }] of inputs.entries()) {
    const roundUs = Math.floor(atUs / US_PER_S) * US_PER_S;
    if (roundUs === atUs || roundUs === 0) continue;
    yield withInput(inputs, index, {
      atUs: roundUs,
      untilUs: untilUs === null ? null : untilUs - (atUs - roundUs),
    });
  }
}
