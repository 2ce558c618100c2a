import { describe, expect, it } from 'vitest';
import { importsOf, sources } from './testing/sources';

/** Entry files, types of packages, files that a glob finds, and files that the build uses as replacements. */
const ENTRIES = [
  /\.d\.ts$/,
  /^app\/main\.tsx$/,
  /^worker\/main\.ts$/,
  /^cli\/main\.ts$/,
  /^library\/(main|thread)\.ts$/,
  /^tools\/benchmarks\/main\.ts$/,
  /^tools\/(sim|scripts\/[a-z-]+)\.mjs$/,
  /^tools\/vite-plugins\/[a-z-]+\.ts$/,
  /^tools\/vite-plugins\/stories\/(plugin|manual\/(plugin|browser)|steps-later|steps-thread)\.ts$/,
  /^tools\/vite-plugins\/stories\/(manual\/)?pages\.tsx$/,
  /^tools\/vite-plugins\/shown\/twins\.ts$/,
  /^tools\/vite-plugins\/search\/(plugin|entries)\.ts$/,
  /^offline\/service-worker\.ts$/,
  /^figures\/live\/page\.ts$/,
  /^cli\/serve\.ts$/,
  /^nodes\/[^/]+\/[^/]+\/(display|detail)\.ts$/,
  /^nodes\/display\/details\/worker-pool/,
  /^drawing\/widgets\/[^/]+\/draw\.ts$/,
  /^nodes\/toolkit\/policies\/[^/]+\/index\.ts$/,
  /^nodes\/[^/]+\/invariants\/[^/]+\.ts$/,
  /^labs\/[^/]+\/(card|keywords|thumbnail|lab|lesson|claims|guide|talk|figures)\.ts$/,
  /^labs\/outages\/[^/]+\/(card|facts|lab|guide)\.ts$/,
  /^app\/views\/[^/]+\/index\.tsx$/,
];

describe('nothing is dead', () => {
  it('every file is used by another, starts something, or is found by its folder', () => {
    const used = new Set(
      sources
        .filter(({ isTest }) => !isTest)
        .flatMap((source) => importsOf(source).map(({ target }) => target)),
    );
    const dead = sources.filter(({ path, isTest }) => {
      if (isTest || ENTRIES.some((entry) => entry.test(path))) return false;
      const bare = path.replace(/\.(ts|tsx|mjs)$/, '');
      return !used.has(bare) && !used.has(bare.replace(/\/index$/, ''));
    });
    expect(dead.map(({ path }) => path)).toEqual([]);
  });

  it('no test replaces a module for its whole file: files share their modules, so their order would decide', () => {
    const found = sources.filter(({ text }) => /\bvi\.mock\(/.test(text));
    expect(found.map(({ path }) => path)).toEqual([]);
  });

  it('nothing is left unfinished or silenced', () => {
    const words = new RegExp(
      ['TO' + 'DO', 'FIX' + 'ME', '@ts-' + 'ignore', '@ts-' + 'nocheck', '(es|ox)lint-' + 'disable'].join(
        '|',
      ),
    );
    const found = sources.filter(({ text }) => words.test(text));
    expect(found.map(({ path }) => path)).toEqual([]);
  });
});
