import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { describeFaults, mergeFaultTitles } from './fault-lists';
import { mergeGuessTitles } from './guesses/words';
import { faultTitle } from './report-words';
import type { Part } from './jobs';

const NAMES = 'a b c d e f g h i j k'.split(' ');
const TITLES = NAMES.flatMap((name) =>
  (['crash', 'kill', 'slow'] as const).map((action) =>
    faultTitle({ name, members: 1 } as Part, { action, part: name, factor: 5 }, false),
  ),
);

it('neither drops nor invents a fault', async () => {
  const expand = (phrase: string): string[] => {
    const at = phrase.search(/ (crashes|refuses|is) /);
    const [subjects, predicates] = [phrase.slice(0, at), phrase.slice(at + 1)].map((list) =>
      list.split(/, | or /),
    );
    return subjects.flatMap((subject) => predicates.map((predicate) => `${subject} ${predicate}`));
  };
  await fc.assert(
    fc.property(fc.shuffledSubarray(TITLES), (titles) => {
      expect(mergeFaultTitles(titles).flatMap(expand).sort()).toEqual(titles.toSorted());
    }),
  );
  expect(mergeFaultTitles(['a is overloaded', 'b falls behind'])).toEqual([
    'a is overloaded',
    'b falls behind',
  ]);
});

// At most four components a sentence: 11 = 4 + 4 + 3.
it('tells eleven failures in three short sentences', () => {
  expect(
    describeFaults(
      'It helps',
      TITLES.filter((title) => title.includes('crashes')),
    ),
  ).toBe(
    'It helps when a, b, c or d crashes silently. The same holds when e, f, g or h crashes silently. The same holds when i, j or k crashes silently.',
  );
});

// Four settings of seven components.
it('tells 28 guesses in a phrase for each setting', () => {
  const settings = ['the workers', 'the number of servers', 'the queue size', '“Kind of store”'];
  const guesses = NAMES.slice(0, 7).flatMap((name) =>
    settings.map((one) => ({ target: '', title: `${one} of ${name}` })),
  );
  expect(mergeGuessTitles(guesses)).toEqual(settings.map((one) => `${one} of a, b, c, d, e, f and g`));
});
