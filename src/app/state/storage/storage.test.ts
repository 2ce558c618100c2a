import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { StorageFormat } from './storage';

/** The storage of a browser, which may refuse to write. */
function browser(refusal: Error | null = null) {
  const kept = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    get length() {
      return kept.size;
    },
    key: (index: number) => [...kept.keys()][index] ?? null,
    getItem: (name: string) => kept.get(name) ?? null,
    setItem: (name: string, text: string) => {
      if (refusal) throw refusal;
      kept.set(name, text);
    },
    removeItem: (name: string) => kept.delete(name),
  });
  return kept;
}

async function page() {
  const storage = await import('./storage');
  const { useLab } = await import('../run/store');
  return { ...storage, said: () => useLab.getState().notices.map(({ text }) => text) };
}

/** The second version renames the field of the colour. The third version writes the colour in capitals. */
const FORM: StorageFormat = {
  subject: 'taste',
  version: 3,
  migrations: {
    0: (old) => old,
    1: ({ color, ...rest }) => ({ ...rest, colour: color }),
    2: ({ colour, ...rest }) => ({ ...rest, colour: String(colour).toUpperCase() }),
  },
};

beforeEach(() => {
  vi.resetModules();
});

afterEach(() => {
  vi.unstubAllGlobals();
});

describe('what is kept', () => {
  it('comes back, with the version that it was written in beside it', async () => {
    const kept = browser();
    const { loadFields: recall, saveFields: remember, said } = await page();
    await fc.assert(
      fc.property(
        fc.dictionary(fc.stringMatching(/^[a-z]+$/), fc.jsonValue({ depthSize: 'medium' })),
        (fields) => {
          remember('taste', FORM, fields);
          expect(recall('taste', FORM)).toEqual(JSON.parse(JSON.stringify(fields)));
        },
      ),
    );
    expect(JSON.parse(kept.get('taste') ?? '')).toMatchObject({ $version: 3 });
    expect(said()).toEqual([]);
  });

  it.each([
    ['{"color":"red","size":1}', 'without a version'],
    ['{"$version":1,"color":"red","size":1}', 'of the first version'],
    ['{"$version":2,"colour":"red","size":1}', 'of the second version'],
    ['{"$version":3,"colour":"RED","size":1}', 'of this version'],
  ])('by an older page is read: %s, %s', async (text) => {
    browser().set('taste', text);
    const { loadFields: recall } = await page();
    expect(recall('taste', FORM)).toEqual({ colour: 'RED', size: 1 });
  });

  it('by a newer page is left alone, and what is changed lasts as long as the page, which says so once', async () => {
    const newer = '{"$version":4,"hue":0}';
    const kept = browser();
    kept.set('taste', newer);
    const { loadFields: recall, saveFields: remember, said } = await page();
    expect(recall('taste', FORM)).toEqual({});
    for (const size of [1, 2]) {
      remember('taste', FORM, { size });
      expect(recall('taste', FORM)).toEqual({ size });
    }
    expect(kept.get('taste')).toBe(newer);
    expect(said()).toEqual([
      expect.stringMatching(
        /^This browser has used a newer version of this page\. .* are lost when you leave\.$/,
      ),
    ]);
  });

  it.each(['{', 'null', '7', '[1]', '"red"', '{"$version":"x"}', '{"$version":-1}', '{"$version":0.5}'])(
    'as %s holds nothing of use, and is written anew',
    async (text) => {
      browser().set('taste', text);
      const { loadFields: recall, saveFields: remember, said } = await page();
      expect(Object.keys(recall('taste', FORM)).filter((name) => name !== 'colour')).toEqual([]);
      remember('taste', FORM, { size: 1 });
      expect(recall('taste', FORM)).toEqual({ size: 1 });
      expect(said()).toEqual([]);
    },
  );
});

describe('storage that keeps nothing', () => {
  it('because it is full is told of once, and the page goes on with what it has', async () => {
    const kept = browser(new DOMException('No room.', 'QuotaExceededError'));
    const {
      writeText: keepText,
      keysWithPrefix: namesFrom,
      readText,
      loadFields: recall,
      saveFields: remember,
      removeText,
      said,
    } = await page();
    remember('taste', FORM, { size: 1 });
    remember('taste', FORM, { size: 2 });
    expect(recall('taste', FORM)).toEqual({ size: 2 });
    expect(said()).toEqual([expect.stringContaining('storage is full')]);
    expect(keepText('taste.more', 'x')).toBe('full');
    expect(namesFrom('taste')).toEqual(['taste', 'taste.more']);
    removeText('taste.more');
    expect(readText('taste.more')).toBeNull();
    expect(kept.size).toBe(0);
  });

  it('because it is blocked is told of once too, though even looking at it fails', async () => {
    vi.stubGlobal('localStorage', undefined);
    Object.defineProperty(globalThis, 'localStorage', {
      configurable: true,
      get: () => {
        throw new DOMException('Access is denied for this document.', 'SecurityError');
      },
    });
    const { keysWithPrefix: namesFrom, loadFields: recall, saveFields: remember, said } = await page();
    expect(recall('taste', FORM)).toEqual({});
    remember('taste', FORM, { size: 1 });
    remember('other', FORM, { size: 2 });
    expect(recall('taste', FORM)).toEqual({ size: 1 });
    expect(namesFrom('')).toEqual(['taste', 'other']);
    expect(said()).toEqual([expect.stringContaining('does not allow the page to store data')]);
  });
});
