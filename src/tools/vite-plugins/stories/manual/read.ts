/** Reads the manual. A broken link is left to the tests, so that it cannot keep the playground from being built. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CodeLine } from '../../../../scenario/lab/story';
import { coloured } from '../../coloured.ts';
import { parseMarkdown } from './parse.ts';
import { linkTarget, pagePath, ROOT_PAGES } from './paths.ts';
import { elementsIn, textOf, type MarkdownNode } from './tree.ts';

export const ROOT = join(import.meta.dirname, '../../../../..');

export interface Page {
  source: string;
  /** Its folder, from the root of the site. */
  path: string;
  title: string;
  isGenerated: boolean;
  nodes: MarkdownNode[];
}

export interface Manual {
  /** By their sources. */
  pages: ReadonlyMap<string, Page>;
  /** Examples and pictures. Their paths on the site are their sources. */
  attachments: ReadonlyMap<string, Buffer>;
  /** The blocks of code that have colours, by their text. */
  listings: ReadonlyMap<string, CodeLine[]>;
  version: string;
}

function filesOfDocs(): string[] {
  return readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
    .map((name) => `docs/${name.replaceAll('\\', '/')}`)
    .filter((source) => /\.\w+$/.test(source) && !source.includes('/.'))
    .sort();
}

export const pageSources = (): string[] => [
  ...filesOfDocs().filter((source) => source.endsWith('.md')),
  ...ROOT_PAGES.filter((source) => existsSync(join(ROOT, source))),
];

export async function readPage(source: string): Promise<Page> {
  const markdown = readFileSync(join(ROOT, source), 'utf8');
  const nodes = await parseMarkdown(markdown);
  const title = textOf(elementsIn(nodes, 'h1').at(0) ?? source);
  const isGenerated = /^(This page is|These pages are) made from the code\./m.test(markdown);
  return { source, path: pagePath(source), title, isGenerated, nodes };
}

export const readPages = (): Promise<Page[]> => Promise.all(pageSources().map(readPage));

/** The relative links and pictures of a page. */
export function linksOf({ source, nodes }: Page): { source: string; anchor: string }[] {
  return elementsIn(nodes, 'a', 'img').flatMap(
    ({ attributes: { href, src } }) => linkTarget(source, href ?? src ?? '') ?? [],
  );
}

export async function readManual(): Promise<Manual> {
  const pages = await readPages();
  const linked = new Set(pages.flatMap(linksOf).map(({ source }) => source));
  // Some pictures are only for the README.
  const attached = filesOfDocs().filter((source) =>
    source.startsWith('docs/pictures/') ? linked.has(source) : !source.endsWith('.md'),
  );
  const listings = pages
    .flatMap(({ nodes }) => elementsIn(nodes, 'code'))
    .filter(({ attributes }) => /^language-(ts|js|json)$/.test(attributes.className ?? ''))
    .map(textOf)
    .map(async (text) => [text, await coloured(text.trimEnd())] as const);
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { version: string };
  return {
    pages: new Map(pages.map((page) => [page.source, page])),
    attachments: new Map(attached.map((source) => [source, readFileSync(join(ROOT, source))])),
    listings: new Map(await Promise.all(listings)),
    version,
  };
}

/** What a search finds. `page` is the title of its page. */
export type Heading = Record<'title' | 'page' | 'path', string>;

export function headingsOf(page: Page): Heading[] {
  const headings = page.isGenerated ? [] : elementsIn(page.nodes, 'h2', 'h3');
  return [
    { title: page.title, page: page.title, path: page.path },
    ...headings.map((heading) => ({
      title: textOf(heading),
      page: page.title,
      path: `${page.path}#${heading.attributes.id ?? ''}`,
    })),
  ];
}
