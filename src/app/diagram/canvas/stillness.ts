/** At this age every mark has its own shape and nearly its full colour. */
const STILL_AGE = 0.2;

let reduced: MediaQueryList | undefined;

/** Tells whether the visitor asks for reduced motion. */
export function prefersStillness(): boolean {
  reduced ??= matchMedia('(prefers-reduced-motion: reduce)');
  return reduced.matches;
}

/** The age at which the mark of a lost message is drawn. With reduced motion it stays as long, but stands still. */
export function shownAge(age: number): number {
  return prefersStillness() ? STILL_AGE : age;
}
