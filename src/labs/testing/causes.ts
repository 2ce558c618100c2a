/** An experiment credits the right cause: its claim fails without that cause, and holds with any seed. */
import { expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { createStreams, nextBelow, streamOffset } from '../../kernel/random/random';
import { judgeExperiment } from '../../run/grading/experiment';
import { runViewOf } from '../../run/metrics/view';
import { builtIn } from '../../scenario/model/parts';
import type { Experiment, Lab } from '../../scenario/lab/types';
import { sharedRun } from './experiments';
import { placesOfKnob } from './knobs';
import type { OpenedLab } from './open-lab';

/** Each experiment is judged with its own seed and with these later ones. */
const OTHER_SEEDS = [1, 2, 3, 4];

/** The experiment gives a knob another value than the lab has. */
function turnsKnobs(lab: Lab, { knobs = {} }: Experiment): boolean {
  return Object.entries(knobs).some(([target, value]) =>
    placesOfKnob(lab, target).some((place) => place.value !== value),
  );
}

/** The experiment without each of its causes. */
function withoutCauses(lab: Lab, experiment: Experiment): [without: string, Experiment][] {
  const all: [string, Experiment][] = [];
  if (experiment.inputs?.length) all.push(['its inputs', { ...experiment, inputs: [] }]);
  if (turnsKnobs(lab, experiment)) all.push(['its knobs', { ...experiment, knobs: {} }]);
  return all;
}

/** All experiments in the long test, and otherwise one that is drawn by the name of the lab. */
function sampleOf({ id, lab: { experiments } }: OpenedLab): readonly Experiment[] {
  if (isLong) return experiments;
  const streams = createStreams();
  const offset = streamOffset(streams, 1, id);
  return [experiments[nextBelow(streams.words, offset, experiments.length)]];
}

export function testCauses(opened: OpenedLab): void {
  const { lab, claims } = opened;

  it('no comparison holds between a run and itself', () => {
    for (const experiment of lab.experiments.filter(({ beside }) => beside)) {
      for (const beside of [false, true]) {
        const view = runViewOf(sharedRun(lab, experiment, beside));
        const { held, says } = claims[experiment.id](view, view);
        expect(held, `${experiment.id}: ${says}`).toBe(false);
      }
    }
  });

  it.each(sampleOf(opened))('$id fails without its cause', (experiment) => {
    for (const [without, rest] of withoutCauses(lab, experiment)) {
      const { held, says } = judgeExperiment(builtIn, lab, rest, claims);
      expect(held, `Without ${without}: ${says}`).toBe(false);
    }
  });

  it.each(lab.experiments)('$id holds with five seeds, or says that it needs its own @long', (experiment) => {
    const { seed = lab.scenario.seed, needsSeed } = experiment;
    const failures = OTHER_SEEDS.flatMap((more) => {
      const { held, says } = judgeExperiment(builtIn, lab, { ...experiment, seed: seed + more }, claims);
      return held ? [] : [`Seed ${seed + more}: ${says}`];
    });
    if (needsSeed === undefined) expect(failures).toEqual([]);
    else expect(failures, 'It holds with all five seeds, so it does not need its own.').not.toEqual([]);
  });
}
