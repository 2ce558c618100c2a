/** Measures the latency of a system without faults, in a short run. */
import type { JobOf, Sliced } from '../shared/jobs';
import { RequestTracker, type TrackedRequest } from './request-tracker';
import type { SimulationFactory } from './simulation-factory';

/** The p99 latency of the successful requests; null if there are none. */
export function p99Of(requests: readonly TrackedRequest[]): number | null {
  const latenciesUs = requests.filter(({ isGood }) => isGood).map(({ sentUs, endedUs }) => endedUs - sentUs);
  return latenciesUs.sort((a, b) => a - b).at(Math.floor(0.99 * latenciesUs.length)) ?? null;
}

export function* measureP99(
  factory: SimulationFactory,
  { fromUs, toUs, tailUs }: JobOf<'latency'>,
): Sliced<number | null> {
  const tracker = new RequestTracker(yield* factory.startBefore(fromUs, false), Infinity);
  yield* tracker.runTo(toUs + tailUs);
  return p99Of(tracker.requests.filter(({ sentUs }) => sentUs < toUs));
}
