/** Parsed Markdown as plain data. */

export interface MarkdownElement {
  tag: string;
  attributes: Partial<Record<string, string>>;
  inner: MarkdownNode[];
}

export type MarkdownNode = string | MarkdownElement;

export const textOf = (node: MarkdownNode): string =>
  typeof node === 'string' ? node : node.inner.map(textOf).join('');

/** The elements with these tags, at any depth, in the order of the page. */
export function elementsIn(nodes: readonly MarkdownNode[], ...tags: string[]): MarkdownElement[] {
  return nodes.flatMap((node) =>
    typeof node === 'string'
      ? []
      : [...(tags.includes(node.tag) ? [node] : []), ...elementsIn(node.inner, ...tags)],
  );
}

export const HEADINGS = ['h1', 'h2', 'h3', 'h4', 'h5', 'h6'];
