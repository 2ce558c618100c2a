/** Support for `prefers-reduced-motion` in the diagram's animations. */

/** At this age of its animation, every flash has a distinct shape and nearly its full colour. */
const STILL_AGE = 0.2;

let mediaQuery: MediaQueryList | undefined;

/** Whether the user prefers reduced motion. */
export function prefersReducedMotion(): boolean {
  mediaQuery ??= matchMedia('(prefers-reduced-motion: reduce)');
  return mediaQuery.matches;
}

/** The age at which to draw a flash. With reduced motion it lasts as long, but does not move. */
export function displayedFlashAge(age: number): number {
  return prefersReducedMotion() ? STILL_AGE : age;
}
