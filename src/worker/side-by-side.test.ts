/** The cards of a run show the signals of its charts, however the run has got to its playhead. */
import { describe, expect, it } from 'vitest';
import { US_PER_S } from '../kernel/shared/time';
import { freePlays, labsForLaws } from '../labs/testing/free-play';
import { sessionOf } from '../labs/testing/runs';
import type { SummaryView } from '../run/cards/summaries';
import { signalsNow } from '../run/metrics/signals';
import { errorRateOf, gridAt, type StepGrid } from '../scenario/lab/signals';
import { HostedRun } from './hosted-run';

const END_US = 5_350_000;
const SHORT: StepGrid = { windowUs: 200_000, originUs: 1_100_000, untilUs: 10 * US_PER_S };

/** The summaries that a page has once the run stands at the end. */
function summariesOf(run: HostedRun): Record<string, SummaryView> {
  const summaries: Record<string, SummaryView> = {};
  run.follow({ type: 'follow', run: run.id, us: END_US, speed: 0 });
  do if (run.runSlice()) for (const summary of run.frame().summaries) summaries[summary.id] = summary;
  while (run.behind);
  return summaries;
}

describe.each(await labsForLaws())('$id', async ({ lab }) => {
  const plays = (await freePlays(lab, [1, 4], 2)).map((inputs, i) => ({
    inputs,
    step: i === 0 ? null : SHORT,
  }));

  it.each(plays)(
    'has the same cards in two identical runs, equal to the charts: $inputs',
    ({ inputs, step }) => {
      const { spec } = sessionOf(lab, { inputs });
      // On a slow machine a run that catches up sends frames on its way.
      const [fast, slow] = [0, 10].map((tickMs) => {
        let nowMs = 0;
        const run = new HostedRun(
          1,
          spec,
          () => (nowMs += tickMs),
          new Map(),
          () => undefined,
        );
        run.setChartContext({ scope: {}, step });
        return { run, summaries: summariesOf(run) };
      });
      expect(slow.summaries).toEqual(fast.summaries);

      const clients = Object.values(slow.summaries).flatMap(({ signals }) => signals ?? []);
      const throughput = clients.reduce((sum, one) => sum + one.throughput, 0);
      const errors = clients.reduce((sum, one) => sum + one.errors, 0);
      expect(signalsNow(fast.run.session, {}, gridAt(step, END_US))).toMatchObject({
        throughput,
        errorRate: errorRateOf({ throughput, errors }),
      });
    },
  );
});
