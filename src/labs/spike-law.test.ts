/** The law of spikes: in every lab a spike multiplies the requests, unless their users wait for a saturated system. */
import { expect, it } from 'vitest';
import { everyNth } from '../kernel/testing/effort';
import { signalSourcesOf } from '../run/metrics/scope';
import { countIn, endCounters, storedWindows } from '../run/metrics/signals';
import { US_PER_S } from '../kernel/shared/time';
import { knobsOfVariant } from '../scenario/lab/variants';
import { loadLesson } from './lessons';
import { openLab, testedLabs } from './testing/open-lab';
import { variantsOf } from './testing/opening-law';
import { runFor, sessionOf } from './testing/runs';

const FACTOR = 3;
const FROM_SEC = 3;
const UNTIL_SEC = 18;
/** One lab for each way to make a closed loop: sessions, scripted sessions, users, and a lock's single process. */
const CLOSED_LOOPS = ['raft', 'cap', 'pbft', 'distributed-lock'];

const sample = everyNth(testedLabs, 20);

it.each(testedLabs.filter((one) => CLOSED_LOOPS.includes(one.id) || sample.includes(one)))(
  'a spike in $id multiplies the requests, and no client cancels one for it',
  { timeout: 120_000 },
  async ({ id }) => {
    const { lab } = await openLab(id);
    const lesson = (await loadLesson(id)) ?? expect.fail();
    for (const variant of everyNth(variantsOf(lesson), 20)) {
      const knobs = knobsOfVariant(lesson, variant);
      const { model, sim } = sessionOf(lab, { knobs });
      const inputs = model.nodes
        .filter(({ kind }, index) => kind.isSource && sim.world.nodes[index].present)
        .map((node) => `1s spike ${node.id} ${FACTOR}x`);
      if (inputs.length === 0) continue;
      const sources = signalSourcesOf(model, {});
      // Under backpressure, clients count what they could not send.
      const notSent = model.nodes.flatMap(
        (node) => model.catalog.places.get(`${node.id}.notSent`)?.index ?? [],
      );
      const [baseline, spike] = [[], inputs].map((some) => {
        const run = runFor(lab, UNTIL_SEC, { knobs, inputs: some });
        const windows = storedWindows(run, FROM_SEC * US_PER_S);
        return {
          offered: countIn(windows, [...sources.requests, ...notSent]),
          cancelled: countIn(windows, endCounters(sources, ['cancelled'])),
          pending: run.sim.world.nodes.reduce((sum, node) => sum + node.openLogical, 0),
        };
      });
      // Three standard deviations of the difference, for Poisson counts.
      const noise = 3 * Math.sqrt((FACTOR + FACTOR ** 2) * baseline.offered);
      const isSaturated = spike.pending > FACTOR * baseline.pending + 1;
      const least = isSaturated ? baseline.offered : FACTOR * baseline.offered - noise;
      expect(spike.cancelled, variant.id).toBe(0);
      expect(spike.offered, variant.id).toBeGreaterThan(least);
      expect(spike.offered, variant.id).toBeLessThan(FACTOR * baseline.offered + noise);
    }
  },
);
