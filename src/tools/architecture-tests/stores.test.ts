import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { sources } from './testing/sources';

/** The second writer of a store in `state/`. A feature's store lies there when lower layers read it. */
const OWNERS: Partial<Record<string, string>> = {
  useLab: 'app/state/run/store-actions.ts',
  useExercise: 'app/pages/exercise/',
  useGuide: 'app/features/guide/',
  useLesson: 'app/features/lesson/',
  useShare: 'app/features/share/',
};

it('only its own file or feature writes to a store, and all others call named actions', () => {
  const find = (pattern: RegExp): { path: string; store: string }[] =>
    sources.flatMap(({ path, text, isTest }) =>
      isTest ? [] : [...text.matchAll(pattern)].map(([, store]) => ({ path, store })),
    );
  const writers = find(/(\w+) = create(?:Store)?[<(]/g).flatMap(({ path, store }) => {
    const owner = path.startsWith('app/state/') ? OWNERS[store] : `${posix.dirname(path)}/`;
    return [path, owner ?? path].map((prefix) => ({ store, prefix }));
  });
  const writes = find(/\b(?!this\b)(\w+)\.setState\b/g);
  expect(writes.length).toBeGreaterThan(0);
  const foreign = writes.filter(
    ({ path, store }) => !writers.some((one) => one.store === store && path.startsWith(one.prefix)),
  );
  expect(foreign).toEqual([]);
});
