/**
 * The latencies of each node, in a histogram for each window of 100 ms: those of its logical requests, and those that
 * its kind reports to the observer. The histograms of the catalogue have windows of a second and mix all clients.
 */
import { createHistogram, record, type Histogram } from './histogram';

/** The open histograms by place; null where nothing has been recorded yet. */
export type Latencies = (Histogram | null)[];

/** A node has a second place for requests that a lab may leave out, such as those of a thief. */
export function latencyPlace(node: number, isAside: boolean): number {
  return 2 * node + Number(isAside);
}

export function recordLatency(latencies: Latencies, place: number, tookMs: number): void {
  while (latencies.length <= place) latencies.push(null);
  record((latencies[place] ??= createHistogram()), tookMs);
}
