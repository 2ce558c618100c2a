/** The signals that comparisons, sweeps, exports and *Run until* offer before the lines of a lab's own charts. */

export interface SignalFigure {
  signal: 'throughput' | 'offered' | 'errorRate' | 'p50Ms' | 'p99Ms' | 'hitRatio';
  /** The heading under which it stands. */
  chart: string;
  label: string;
  /** A share has none: it is a number from 0 to 1, which the page shows as a percentage. */
  unit: 'req/s' | 'ms' | '';
  better: 'more' | 'less' | 'neither';
}

const OF_REQUESTS: readonly SignalFigure[] = [
  { signal: 'p50Ms', chart: 'Latency', label: 'p50', unit: 'ms', better: 'less' },
  { signal: 'p99Ms', chart: 'Latency', label: 'p99', unit: 'ms', better: 'less' },
  { signal: 'throughput', chart: 'Throughput', label: 'succeeded', unit: 'req/s', better: 'more' },
  { signal: 'offered', chart: 'Throughput', label: 'offered', unit: 'req/s', better: 'neither' },
  { signal: 'errorRate', chart: 'Error rate', label: 'errors', unit: '', better: 'less' },
];
const HIT_RATIO: SignalFigure = {
  signal: 'hitRatio',
  chart: 'Hit ratio',
  label: 'hits',
  unit: '',
  better: 'more',
};

export function signalFiguresOf(has: { requests: boolean; cache: boolean }): readonly SignalFigure[] {
  if (!has.requests) return [];
  return has.cache ? [...OF_REQUESTS, HIT_RATIO] : OF_REQUESTS;
}
