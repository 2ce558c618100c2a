/** Parses Markdown as GitHub does. The tables of the reference take seconds, so the results are cached. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import Slugger from 'github-slugger';
import { cachePath, writeWhole } from '../../bundled.ts';
import { elementsIn, HEADINGS, textOf, type MarkdownNode } from './tree.ts';

/** The results also depend on these files. The last names the version of the parser. */
const METHOD = ['parse.ts', 'tree.ts', '../../../../../package.json']
  .map((file) => readFileSync(join(import.meta.dirname, file), 'utf8'))
  .join();

/** The output of the parser. */
interface Parsed {
  type: string;
  props: { children?: string | Parsed | (string | Parsed)[]; style?: { textAlign: string } };
}

function innerOf({ props }: Parsed): MarkdownNode[] {
  return [props.children ?? []].flat().map((child) => {
    if (typeof child === 'string') return child;
    // The pages' security policy allows no `style` attribute.
    const alignment = { style: undefined, 'data-align': child.props.style?.textAlign };
    const attributes = { ...child.props, children: undefined, ...alignment };
    return { tag: child.type, attributes, inner: innerOf(child) };
  });
}

export async function parseMarkdown(markdown: string): Promise<MarkdownNode[]> {
  const path = cachePath(METHOD + markdown, 'json');
  if (!existsSync(path)) {
    const { default: Markdown } = await import('react-markdown');
    const { default: gfm } = await import('remark-gfm');
    const nodes = innerOf(Markdown({ children: markdown, skipHtml: true, remarkPlugins: [gfm] }) as Parsed);
    const slugger = new Slugger();
    for (const heading of elementsIn(nodes, ...HEADINGS))
      heading.attributes.id = slugger.slug(textOf(heading));
    writeWhole(path, JSON.stringify(nodes));
  }
  return JSON.parse(readFileSync(path, 'utf8')) as MarkdownNode[];
}
