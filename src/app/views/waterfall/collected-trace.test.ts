import { expect, it } from 'vitest';
import type { Trace, Traces } from '../../../nodes/telemetry/view';
import { lab } from '../../../labs/observability/lab';
import { runFor } from '../../../labs/testing/runs';
import { snapshotNode } from '../../../run/cards/summaries';
import { failedTrace, journeyOf, describeSpanRow, describeTrace, traceNearDuration } from './collected-trace';

/** The slowest trace of a run. */
function slowestTrace(inputs: string[], knobs = {}): Trace['picture'] {
  const { sim } = runFor(lab, 8, { inputs, knobs });
  const collector = sim.node('collector');
  const heads = snapshotNode<Traces>(sim, collector, { name: 'traces', ask: null }).picture ?? [];
  const trace = snapshotNode<Trace>(sim, collector, {
    name: 'trace',
    ask: traceNearDuration(heads, 60e6, null) ?? 0,
  }).picture;
  if (!trace) throw new Error('There is no trace.');
  return trace;
}

it('a trace stays while it is near enough, and a failed one while it is listed', () => {
  const heads = [100, 110, 200].map((toUs, i) => ({ number: i + 1, fromUs: 0, toUs, hasError: i < 2 }));
  expect([null, 1, 3].map((shown) => traceNearDuration(heads, 112, shown))).toEqual([2, 1, 2]);
  expect([null, 1, 3].map((shown) => failedTrace(heads, shown))).toEqual([2, 1, 2]);
  expect(traceNearDuration([], 100, 1)).toBeNull();
});

it('names the slow service, and not those that wait for it', () => {
  const trace = slowestTrace(['0s slow pay 10']);
  expect(describeTrace(trace)).toMatch(/^Trace \d+ took .+\. pay needed the most: .+s\.$/);
  expect(journeyOf(trace).hops.flatMap(({ to, critical }) => (critical.length > 0 ? to : []))).toEqual([
    'pay',
  ]);
  expect(trace.rows.map(describeSpanRow)[4]).toMatch(
    /^The span of orders took .+ of that without its calls\./,
  );
});

it('says where an error began, which span is missing, and that a clock is wrong', () => {
  expect(describeTrace(slowestTrace(['0s crash pay']))).toMatch(
    /failed after .+ The error began at pay\. pay sent no span\.$/,
  );
  expect(describeTrace(slowestTrace([], { 'catalog.dropsContext': true }))).toMatch(
    /The span of stock is missing from this trace\.$/,
  );
  expect(describeTrace(slowestTrace(['0s skew stock -80ms']))).toMatch(
    /stock seems to begin before it was called: a clock is wrong\.$/,
  );
});
