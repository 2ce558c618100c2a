/** What the first chart and the latency axis show after faults outside a lesson. */
import { expect, it } from 'vitest';
import { US_PER_S } from '../../kernel/shared/time';
import { everyNth } from '../../kernel/testing/effort';
import { loadLab } from '../../labs/index';
import { loadLesson } from '../../labs/lessons';
import { sessionOf } from '../../labs/testing/runs';
import { withTop } from './axes';
import { rowOf } from './row';
import { highest } from './shapes';
import { subjectOf } from './subject';
import { labs, rowInputAt } from './testing/playback';

let failingWindows = 0;

it.each(everyNth(labs, 6, 1))(
  'the first chart of $id has a bar where requests failed, and their total since the first fault',
  ({ lab }) => {
    const clients = lab.scenario.nodes.filter(({ kind }) => kind === 'traffic-source');
    const inputs = clients.flatMap(({ id }) => [
      `2s isolate ${id}`,
      `4s heal ${id}`,
      `8s isolate ${id}`,
      `9s heal ${id}`,
    ]);
    const session = sessionOf(lab, { inputs });
    const failedBySecond = new Map<number, number>();
    for (const sec of inputs.length > 0 ? [10, 19] : []) {
      session.advance(sec * US_PER_S);
      const { first, signals } = rowOf(
        rowInputAt(session, lab, subjectOf(lab, null, null), undefined, () => ({
          kind: 'requests',
          outcome: 'failed',
          sinceUs: 8 * US_PER_S,
        })),
      );
      const [{ series, readings, subtitle }] = first;
      const points = series.flatMap((one) => one.points);
      for (const { fromUs, toUs, errors } of signals.windows.filter((one) => one.fromUs >= 2 * US_PER_S)) {
        expect(highest(points.filter(({ us }) => us > fromUs && us < toUs)), `${fromUs} µs`).toBe(errors);
        failedBySecond.set(fromUs, errors);
        if (errors > 0) failingWindows++;
      }
      expect(subtitle).toContain('total since 2 s');
      expect(readings[0].value).toBe([...failedBySecond.values()].reduce((sum, count) => sum + count));
    }
  },
);

it('the first chart has bars for harm before the fault, which its total leaves out', async () => {
  const lab = (await loadLab('consistency-models')) ?? expect.fail();
  const session = sessionOf(lab, {
    inputs: ['8s spike c 10x'],
    knobs: (await loadLesson('consistency-models'))?.opening,
  });
  session.advance(12 * US_PER_S);
  const [{ series, readings }] = rowOf(rowInputAt(session, lab, subjectOf(lab, null, null))).first;
  const [before, since] = ['before', 'rate'].map((id) =>
    (series.find((one) => one.id === id) ?? expect.fail(id)).points.filter((_, i) => i % 3 === 0),
  );
  expect(Math.max(...before.map(({ us }) => us))).toBeLessThan(8 * US_PER_S);
  expect(since.reduce((sum, { value }) => sum + value, 0)).toBe(readings[0].value);
});

it.skipIf(process.env.FAULTLINE_LABS)('has compared bars with failures', () => {
  expect(failingWindows).toBeGreaterThan(5);
});

it.each(['s1', 's2', 's3', 's4'])(
  'requests that hang at %s do not flatten the latency axis',
  async (server) => {
    const lab = (await loadLab('load-balancing')) ?? expect.fail();
    const session = sessionOf(lab, {
      inputs: ['0s set clients.timeoutMs 0', '0s set lb.serverTimeoutMs 0', `3s crash ${server}`],
    });
    session.advance(17_500_000);
    const { first, signals } = rowOf(rowInputAt(session, lab, subjectOf(lab, null, null)));
    const chart = first.find(({ id }) => id === 'latency') ?? expect.fail();
    expect(signals.now.waitingMs).toBeGreaterThan(chart.top);
    expect(chart.top).toBeLessThan(3.5 * Math.max(...signals.windows.map(({ p99Ms }) => p99Ms || 0)));
    // While the run plays, a chart may keep a higher axis.
    for (const { series, top } of [chart, withTop(chart, 1.5 * chart.top)]) {
      const pending = series.find(({ id }) => id === 'waiting') ?? expect.fail();
      expect(pending.points.at(-1)?.value).toBe(top);
      expect(pending.label?.text).toBe('pending, off scale');
    }
  },
);
