/** Writes Markdown in which titles, names and notes stay text. The dialect is CommonMark with GitHub's tables. */

/** Inline markup, HTML, entities, table cells, strikethrough, maths and the end of a heading. */
const MARKUP = /[\\`*[\]<>|&~$#]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/gu;
/** What would begin a list or underline a heading at the start of a line. */
const BLOCK_START = /^(\d+(?=[.)](?: |$))|(?=[-+=](?!\w)))/;
/** GitHub links a bare address with all its backslashes. Punctuation at its end belongs to the sentence. */
const ADDRESS =
  /(?<![a-z])(?:https?:\/\/|(?<![\w.@-])www\.)(?:[^\s<>()]|\([^\s<>()]*\))*(?:[^\s<>().,:;!?'"’”]|\([^\s<>()]*\))/iu;
/** GitHub notifies a user or a team of this name, also behind a backslash, but not inside code. */
const MENTION = /(?<!\w)(?:@[a-z\d][\w/-]*)+/iu;
const SPECIAL = new RegExp(`(${ADDRESS.source})|(${MENTION.source})|${MARKUP.source}`, 'giu');

/** Escapes a text, and puts it on one line. Its addresses become links. */
export function escapeText(text: string): string {
  return text
    .replace(/[\s\p{Cc}\u202a-\u202e\u2066-\u2069]+/gu, ' ')
    .trim()
    .replace(SPECIAL, (match, address?: string, mention?: string) => {
      if (address !== undefined) return formatAddress(address);
      return mention === undefined ? `\\${match}` : `\`${mention}\``;
    })
    .replace(BLOCK_START, '$1\\');
}

/** An autolink needs a scheme, and has no escapes. A bar in it would end a table cell. */
function formatAddress(address: string): string {
  return `<${address.replace(/^(?=www)/i, 'http://').replaceAll('|', '%7C')}>`;
}

/** A paragraph of sentences in plain text; empty without any. */
export const formatParagraph = (...sentences: readonly (string | null)[]): string =>
  escapeText(sentences.filter(Boolean).join(' '));

/** @param items in Markdown */
export const formatList = (items: readonly string[]): string => items.map((item) => `- ${item}`).join('\n');

/** A table without the columns that are empty in all rows; empty without rows. The cells are in Markdown. */
export function formatTable(heads: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return '';
  const columns = [...heads.keys()].filter((column) => rows.some((row) => row[column] !== ''));
  return [heads, heads.map(() => '---'), ...rows]
    .map((cells) => `| ${columns.map((column) => cells[column]).join(' | ')} |`)
    .join('\n');
}

/** A code block whose fence is longer than any in its content. */
export function formatCodeBlock(language: string, code: string): string {
  const longest = Math.max(2, ...(code.match(/`+/g) ?? []).map(({ length }) => length));
  const fence = '`'.repeat(longest + 1);
  return `${fence}${language}\n${code.trimEnd()}\n${fence}`;
}

/** A heading and its blocks; empty when all of them are. */
export function formatSection(heading: string, blocks: readonly string[]): string {
  const filled = blocks.filter((block) => block !== '');
  return filled.length > 0 ? [heading, ...filled].join('\n\n') : '';
}

/**
 * Blocks that are hidden until the reader opens them; empty when all of them are. The blank lines keep them Markdown.
 * @param summary HTML, in which Markdown's escapes do not work, so never a text of the user
 */
export function formatFold(summary: string, blocks: readonly string[]): string {
  const section = formatSection(`<details>\n<summary>${summary}</summary>`, blocks);
  return section && `${section}\n\n</details>`;
}
