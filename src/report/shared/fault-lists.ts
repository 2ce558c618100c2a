/** Names many faults in few words. It reads the titles that `faultTitle` writes, and leaves any other as it is. */
import { joinWithConjunction } from './report-words';

const PREDICATE = / (crashes silently|refuses connections|is \S+ times slower|goes down)$/;
const MAX_SUBJECTS_IN_SENTENCE = 4;

/** The groups are in the order of their first items. */
export function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): [key: string, items: T[]][] {
  const groups = new Map<string, T[]>();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return [...groups];
}

/** What a fault hits: `api`, `the primary of db`, `zone a`. */
export const subjectOfFault = (title: string): string => title.replace(PREDICATE, '');

/** `api or db crashes silently or refuses connections`: subjects share a phrase only if they have the same faults. */
export function mergeFaultTitles(
  titles: readonly string[],
  maxSubjects = MAX_SUBJECTS_IN_SENTENCE,
): string[] {
  const predicatesOf = (some: readonly string[]): string =>
    joinWithConjunction(some.flatMap((title) => PREDICATE.exec(title)?.[1] ?? []).sort(), 'or');
  return groupBy(groupBy(titles, subjectOfFault), ([, some]) => predicatesOf(some)).flatMap(
    ([predicates, groups]) => {
      const subjects = groups.map(([subject]) => subject);
      if (predicates === '') return subjects;
      const phrases: string[] = [];
      while (subjects.length > 0)
        phrases.push(`${joinWithConjunction(subjects.splice(0, maxSubjects), 'or')} ${predicates}`);
      return phrases;
    },
  );
}

/** Short sentences that state a claim, such as `It also helps`, of each fault; empty without faults. */
export function describeFaults(claim: string, titles: readonly string[]): string {
  return mergeFaultTitles(titles)
    .map((phrase, i) => `${i === 0 ? claim : 'The same holds'} when ${phrase}.`)
    .join(' ');
}
