/** At this age every mark has its own shape and nearly its full colour. */
const STILL_AGE = 0.2;

let reduced: MediaQueryList | undefined;

/** The age at which the mark of a lost message is drawn. With reduced motion it stays as long, but stands still. */
export function shownAge(age: number): number {
  reduced ??= matchMedia('(prefers-reduced-motion: reduce)');
  return reduced.matches ? STILL_AGE : age;
}
