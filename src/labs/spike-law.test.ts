import { expect, it } from 'vitest';
import { countIn, endCounters, storedWindows } from '../run/metrics/signals';
import { signalSourcesOf } from '../run/metrics/scope';
import { runFor, sessionOf } from './testing/runs';
import { everyNth } from '../kernel/testing/effort';
import { variantRuns } from './testing/variant-trials';

const runs = await variantRuns();
const sample = everyNth(runs, 20);

it.each(runs.filter((run) => run.name === 'cap/cp' || sample.includes(run)))(
  'a spike in $name brings more requests, and no client cancels one for it',
  ({ lab, knobs }) => {
    const { model, sim } = sessionOf(lab, { knobs });
    const inputs = model.nodes
      .filter(({ kind }, index) => kind.isSource && sim.world.nodes[index].present)
      .map(({ id }) => `1s spike ${id} 4x`);
    const sources = signalSourcesOf(model, {});
    const [calm, spike] = [[], inputs].map((some) => {
      const windows = storedWindows(runFor(lab, 4, { knobs, inputs: some }), 0);
      return {
        begun: countIn(windows, sources.requests),
        cancelled: countIn(windows, endCounters(sources, ['cancelled'])),
      };
    });
    expect(spike.cancelled).toBe(0);
    if (inputs.length > 0) expect(spike.begun).toBeGreaterThan(calm.begun);
  },
);
