import * as fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { addFiles, clearResults, MAX_STORED_CHARS, useUnstoredFiles } from '../class';
import { installStorage } from '../testing/fake-storage';
import { clearTyped, loadTyped, saveTyped, TYPED_PREFIX } from './typed';

afterEach(() => {
  vi.unstubAllGlobals();
});

it('keeps the last text of each field, and nothing of an emptied form', async () => {
  const change = fc.tuple(
    fc.constantFrom('title', 'task', '__proto__'),
    fc.option(fc.string(), { nil: undefined }),
  );
  await fc.assert(
    fc.property(fc.array(change), (changes) => {
      const stored = installStorage();
      for (const [name, text] of changes) saveTyped('form', { [name]: text });
      const expected = new Map([...new Map(changes)].filter(([, text]) => text !== undefined));
      expect(new Map(Object.entries(loadTyped('form')))).toEqual(expected);
      expect(stored.size).toBe(Math.min(1, expected.size));
      clearTyped('form');
      expect(stored.size).toBe(0);
    }),
  );
});

it('keeps a field that another tab has written, and reads only texts', () => {
  const stored = installStorage();
  saveTyped('form', { title: 'Mine' });
  stored.set(`${TYPED_PREFIX}form`, '{"fields":{"title":"Mine","task":"Theirs","odd":5},"$version":1}');
  saveTyped('form', { title: 'Mine too' });
  expect(loadTyped('form')).toEqual({ title: 'Mine too', task: 'Theirs' });
  stored.set(`${TYPED_PREFIX}form`, '{"fields":');
  expect(loadTyped('form')).toEqual({});
});

it('stores each file of a class once, while space remains for other work', async () => {
  const stored = installStorage();
  const large = 'x'.repeat(MAX_STORED_CHARS - 1);
  const [small, tooMuch] = [new File(['Zoë'], 'zoe.txt'), new File([large], 'all.mbox')];
  await addFiles([small, tooMuch]);
  await addFiles([small, tooMuch]);
  expect(Object.values(loadTyped('class-files'))).toEqual(['Zoë']);
  expect(useUnstoredFiles.getState().files).toEqual([tooMuch]);
  clearResults();
  expect([stored.size, useUnstoredFiles.getState().files]).toEqual([0, []]);
});
