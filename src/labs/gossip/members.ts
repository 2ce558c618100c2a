/** The members of the lab, by name. */

/** So many are present at the start. */
export const MEMBERS = 30;

export const ids = Array.from({ length: 50 }, (_, i) => `m${i + 1}`);

/** One metric of every member. */
export function ofAll(metric: string): string[] {
  return ids.map((id) => `${id}.${metric}`);
}
