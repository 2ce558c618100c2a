/** The links of the README and the manual, as GitHub follows them. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { filesBelow } from '../scripts/files.mjs';
import { INDEX } from '../vite-plugins/stories/manual/paths';
import { linksOf, readPage, readPages, ROOT, type Page } from '../vite-plugins/stories/manual/read';
import { elementsIn, HEADINGS } from '../vite-plugins/stories/manual/tree';

let pages: Map<string, Page>;

beforeAll(async () => {
  pages = new Map((await readPages()).map((page) => [page.source, page]));
});

async function exists(source: string, anchor: string): Promise<boolean> {
  if (source.startsWith('..') || !existsSync(join(ROOT, source))) return false;
  if (anchor === '' || !source.endsWith('.md')) return true;
  const { nodes } = pages.get(source) ?? (await readPage(source));
  return elementsIn(nodes, ...HEADINGS).some(({ attributes }) => attributes.id === anchor);
}

it('every link, anchor and picture exists', async () => {
  const broken: string[] = [];
  for (const page of [await readPage('README.md'), ...pages.values()])
    for (const { source, anchor } of linksOf(page))
      if (!(await exists(source, anchor))) broken.push(`${page.source} → ${source}${anchor && `#${anchor}`}`);
  expect(broken).toEqual([]);
});

it('the index lists every page, itself or through the README of a folder', () => {
  const reached = new Set([INDEX]);
  for (const source of reached) {
    const index = source.endsWith('/README.md') && pages.get(source);
    if (index) for (const link of linksOf(index)) reached.add(link.source);
  }
  expect([...pages.keys()].filter((source) => !reached.has(source))).toEqual([]);
});

it('every page that the source code names exists', async () => {
  const files = ['src', 'e2e', 'docs']
    .flatMap(filesBelow)
    .filter((file) => /\.(tsx?|m?js|css|md)$/.test(file));
  const missing: string[] = [];
  for (const file of files.filter((one) => !pages.has(one))) {
    const text = readFileSync(join(ROOT, file), 'utf8').replace(/https?:\S+/g, '');
    for (const [name, source, anchor] of text.matchAll(/\b(docs\/[\w/-]+\.md)#?([\w-]*)/g))
      if (!(await exists(source, anchor))) missing.push(`${file} → ${name}`);
  }
  expect(missing).toEqual([]);
});
