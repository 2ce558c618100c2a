/** Writes the signals, so that charts, cards and narration round them alike. */

/** Fewer requests in flight than this are normal at any rate. */
const MIN_PILE = 10;

/** Requests count as stuck once the oldest one in flight has waited this long. */
export const STUCK_MS = 2_500;

/** Built once: `toLocaleString` is slow enough to show in a profile of playback. */
const WHOLE_NUMBER = new Intl.NumberFormat('en-US');

export function formatRate(perSec: number): string {
  return perSec < 10 ? String(Number(perSec.toPrecision(2))) : WHOLE_NUMBER.format(Math.round(perSec));
}

/**
 * Throughput counts only successes. Its unit says so where they are not the whole traffic: some fail, or pile up. A
 * fallback is not "ok", so a throughput that includes some is only "served".
 */
export function throughputUnit(
  signals: Record<'throughput' | 'fallback' | 'errors' | 'inFlight', number>,
): string {
  const { throughput, fallback, errors, inFlight } = signals;
  if (errors === 0 && inFlight <= Math.max(MIN_PILE, 2 * throughput)) return 'req/s';
  return fallback > 0 ? 'served/s' : 'ok/s';
}

/** A dash where there is no latency. */
export function formatLatency(ms: number): string {
  if (Number.isNaN(ms)) return '–';
  return ms < 999.5 ? `${formatRate(ms)} ms` : `${formatRate(ms / 1000)} s`;
}

/** An error rate or a hit ratio. It is written as 0 % or 100 % only when it is that. */
export function formatRatio(share: number): string {
  if (Number.isNaN(share)) return '–';
  // A ratio of rates has rounding errors, which must not decide a tie such as 3 of 8.
  const percent = Number((100 * share).toFixed(9));
  if (share <= 0 || share >= 1 || (percent >= 1 && percent <= 99)) return `${percent.toFixed(0)} %`;
  return `${Math.min(99.9, Math.max(0.1, percent)).toFixed(1)} %`;
}

export function formatFallbacks({ throughput, fallback }: Record<'throughput' | 'fallback', number>): string {
  return `${formatRatio(fallback / throughput)} fallbacks`;
}
