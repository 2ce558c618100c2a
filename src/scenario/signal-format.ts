/** Writes the signals, so that charts, cards and narration round them alike. */

export function formatRate(perSec: number): string {
  return perSec < 10 ? String(Number(perSec.toPrecision(2))) : Math.round(perSec).toLocaleString('en-US');
}

/** A dash where there is no latency. */
export function formatLatency(ms: number): string {
  if (Number.isNaN(ms)) return '–';
  return ms < 999.5 ? `${formatRate(ms)} ms` : `${formatRate(ms / 1000)} s`;
}

/** An error rate or a hit ratio. It is written as 0 % or 100 % only when it is that. */
export function formatRatio(share: number): string {
  if (Number.isNaN(share)) return '–';
  if (share <= 0 || share >= 1 || (share >= 0.01 && share <= 0.99)) return `${(100 * share).toFixed(0)} %`;
  return `${(100 * Math.min(0.999, Math.max(0.001, share))).toFixed(1)} %`;
}
