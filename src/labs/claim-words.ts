/** How the sentences of claims write their numbers. */

export function whole(value: number): string {
  return value.toFixed(0);
}

export function percent(share: number, decimals = 0): string {
  return `${(100 * share).toFixed(decimals)} %`;
}

/** With a decimal below 10 %. */
export function smallPercent(share: number): string {
  return percent(share, share < 0.1 ? 1 : 0);
}

/** With a decimal, unless that is 0. */
export function finePercent(share: number): string {
  return percent(share, 1).replace('.0', '');
}

export function millis(ms: number): string {
  return `${whole(ms)} ms`;
}

export function seconds(sec: number): string {
  return `${sec.toFixed(1)} s`;
}

export function msAsSeconds(ms: number): string {
  return seconds(ms / 1000);
}

export function perSec(rate: number): string {
  return `${rate.toFixed(1)} per second`;
}

/** `1 order`, `3 orders`. */
export function counted(count: number, one: string): string {
  return count === 1 ? `1 ${one}` : `${Math.round(count)} ${one}s`;
}

/** What became of an invariant. */
export function invariantResult(held: boolean): string {
  return held ? 'satisfied' : 'violated';
}
