import { afterEach, expect, it, vi } from 'vitest';

afterEach(() => {
  vi.unstubAllGlobals();
});

it('drops the oldest runs from a full storage, and never keeps an outdated one', async () => {
  const stored = new Map([['other', 'x']]);
  vi.stubGlobal('sessionStorage', {
    get length() {
      return stored.size;
    },
    key: (index: number) => [...stored.keys()][index],
    getItem: (key: string) => stored.get(key) ?? null,
    removeItem: (key: string) => stored.delete(key),
    setItem: (key: string, text: string) => {
      if ([...stored.values(), text].join('').length > 10) throw new Error('full');
      stored.set(key, text);
    },
  });
  vi.resetModules();
  const { readEntryText, writeEntryText } = await import('./entry-runs');
  for (const id of ['2', '1', '3']) writeEntryText(id, `run${id}`);
  expect(['1', '2', '3'].map(readEntryText)).toEqual([null, 'run2', 'run3']);
  writeEntryText('3', 'a run that is too long');
  expect(readEntryText('3')).toBe('a run that is too long');
  expect([...stored.keys()]).toEqual(['other']);
});
