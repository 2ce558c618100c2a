/** Tests that a claim without a comparison can fail. The tests of every lab check this for the other claims. */
import { describe, expect, it } from 'vitest';
import { runExperiment } from '../../run/grading/experiment';
import { runViewOf } from '../../run/metrics/view';
import { builtIn } from '../../scenario/model/parts';
import { claims } from './claims';
import { lab } from './lab';

describe('claims', { timeout: 60_000 }, () => {
  it('kill-a-server does not hold when nothing was killed, or nobody probes', () => {
    const killed = lab.experiments.find(({ id }) => id === 'kill-a-server');
    if (!killed) throw new Error('There is no experiment called kill-a-server.');
    const spared = runViewOf(runExperiment(builtIn, lab, { ...killed, inputs: [] }));
    const unseen = runViewOf(runExperiment(builtIn, lab, { ...killed, knobs: { 'lb.probes': false } }));
    for (const run of [spared, unseen]) expect(claims['kill-a-server'](run, run).held).toBe(false);
  });
});
