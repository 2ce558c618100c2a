/**
 * The latencies of each node, in a histogram for each window of 100 ms: those of its logical requests, and those that
 * its kind reports to the observer. The histograms of the catalogue have windows of a second and mix all clients.
 */
import { createHistogram, record, type Histogram } from './histogram';

/** The open histograms by place; null where nothing has been recorded yet. */
export type Latencies = (Histogram | null)[];

/** A node has a place for its requests, one for those that a lab may leave out, such as a thief's, and one for waits. */
export const LATENCY_OF = { request: 0, aside: 1, wait: 2 } as const;

export function latencyPlace(node: number, of: (typeof LATENCY_OF)[keyof typeof LATENCY_OF]): number {
  return 3 * node + of;
}

export function recordLatency(latencies: Latencies, place: number, tookMs: number): void {
  while (latencies.length <= place) latencies.push(null);
  record((latencies[place] ??= createHistogram()), tookMs);
}
