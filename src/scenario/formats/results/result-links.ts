/**
 * Finds the links of guides and results in a text that mails, chats and forms have changed. The text is unescaped and
 * joined to one line without spaces, so it does not matter where a link was wrapped. Pure.
 */
import { oneLine } from './guide-result';
import { decodedLines, type Line } from './mail';
import { unescapeLink } from '../links/unescape';

/** A packed part of a link. */
export interface Packed {
  version: number;
  packed: string;
}

export interface FoundLink {
  /** The lines in which it begins and ends, from 1. */
  line: number;
  lastLine: number;
  /** Words before it that may tell who has sent it. */
  near: string;
  /** It stands in the quoted part of a mail. */
  isQuoted: boolean;
  /** Empty when the link has lost its start. */
  lab: string;
  /** An own guide, or the id of a lab's guide. */
  guide: Packed | string | null;
  result: Packed | null;
  /** For a result of version 1: all that follows `/r/`, which may be more than the result. */
  answers: string | null;
}

export interface FoundLinks {
  links: FoundLink[];
  /** Results that were copied as words, without a link. */
  worded: Pick<FoundLink, 'line' | 'near'>[];
}

const LINK =
  /(?:#\/((?:(?:code|outages)\/)?[a-z][\w-]{0,39})|\/((?:(?:code|outages)\/)?[a-z][\w-]{0,39})(?=\/g\/\d|\/guide\/|\/r\/\d\.)|(?=\/g\/\d{1,3}\.|\/r\/[23]\.))(?:\/stage)?(?:\/g\/(\d{1,3})\.([\w-]*)(?:\.e)?|\/guide\/(tour|talk))?(?:\/r\/(?:(\d{1,3})\.([\w-]*)|([\dyn]{0,130}(?:\.[\da-f]{8})?)))?/g;
const SCORE = /\d+ of \d+ (predictions? right|tasks? done|goals? met)/;

export async function findLinks(text: string): Promise<FoundLinks> {
  const lines = await decodedLines(text);
  const flat = plain(lines.map(([one]) => one).join('\n')).split('\n');
  const joined = flat.join('');
  const starts: number[] = [];
  flat.reduce((at, one) => (starts.push(at), at + one.length), 0);
  let row = 0;
  const rowAt = (at: number): number => {
    while (row + 1 < starts.length && starts[row + 1] <= at) row++;
    return row;
  };
  const links: FoundLink[] = [];
  const rows = new Set<number>();
  let end = 0;
  for (const match of joined.matchAll(LINK)) {
    const [all, lab, bareLab, version, packed = '', id, resultVersion, result = '', answers] = [...match] as [
      string,
      ...(string | undefined)[],
    ];
    const before = joined.slice(Math.max(end, match.index - 300), match.index);
    const scheme = [...before.matchAll(/https?:/g)].at(-1)?.index ?? before.length;
    const first = rowAt(match.index - before.length + scheme);
    end = match.index + all.length;
    rows.add(first);
    links.push({
      line: lines[first][1],
      lastLine: lines[rowAt(end - 1)][1],
      near: nearOf(lines, first),
      isQuoted: /^\s*(>|&gt;)/.test(lines[first][0]),
      lab: lab ?? bareLab ?? '',
      guide: version === undefined ? (id ?? null) : { version: Number(version), packed },
      result: resultVersion === undefined ? null : { version: Number(resultVersion), packed: result },
      answers: answers ?? null,
    });
  }
  const worded = lines.flatMap(([one, line], i) =>
    SCORE.test(one) && ![i, i + 1, i + 2].some((at) => rows.has(at))
      ? [{ line, near: nearOf(lines, i) }]
      : [],
  );
  return { links, worded };
}

/** A line may end anywhere within an escape. */
const WRAPPED_ESCAPE = /%(?:\n*[\da-f]){2,12}|&[\w#\n]{2,16};/gi;
const NOT_IN_LINK = /[^!-~…]/g;

/** Leaves what can be part of a link, and the ends of lines. */
function plain(text: string): string {
  let now = text.replace(/^(?:[ \t>|]|&gt;)+|=[ \t]*$|[ \t]+/gm, '');
  // A mail filter, a mail that has lost its headers, and JSON write the escapes of URLs with other signs.
  now = replaced(now, /\/v2\/url\?u=(?:3D)?[\w.\n-]+/g, (all) =>
    all.replaceAll('-', '%').replaceAll('_', '/'),
  );
  now = now.replace(/=(?=[\dA-F]{2})|\\u00(?=[\da-fA-F]{2})/g, '%');
  now = replaced(now, WRAPPED_ESCAPE, (all) => all)
    .replace(/.+/g, (line) => unescapeLink(line, NOT_IN_LINK))
    .replaceAll('…', '...');
  // A shortened link is only the label of the whole one.
  const labels = /\[[^[\]]{0,2000}\.\.\.\](?=\()|>[^<>]{0,2000}\.\.\.(?=<\/a>)|\|[^<>|]{0,2000}\.\.\.>/g;
  now = replaced(now, labels, () => '"');
  return replaced(
    now,
    /<\/?(?:wbr|br|span|div|p|b|i|u|em|strong)\b[^<>]{0,300}>|\\[nr]|[>|\\]|[^\n!-~]/g,
    () => '',
  );
}

/** Replaces matches, each without its ends of lines. Those stay, behind what replaces it. */
function replaced(text: string, pattern: RegExp, by: (match: string) => string): string {
  return text.replace(pattern, (match) => {
    const bare = match.replaceAll('\n', '');
    return by(bare) + '\n'.repeat(match.length - bare.length);
  });
}

const NEAR = { lines: 25, chars: 60 };

/** The words before a link on its line, or the sender of its mail, or the line above. */
function nearOf(lines: readonly Line[], row: number): string {
  const wordsOf = (at: number): string =>
    oneLine(lines[at][0].slice(0, 400).replace(/^[\s>|]+|(https?:|\S*(#\/|%2F)).*|<a\b.*/gi, '')).replace(
      /[\s"<[(,;]+$/,
      '',
    );
  const isWords = (text: string): boolean => /\p{L}/u.test(text) && !/\S{45}/.test(text) && !SCORE.test(text);
  const above = Array.from({ length: Math.min(row, NEAR.lines) }, (_, i) => row - 1 - i);
  const sent = above.findIndex((at) => /\S{45}/.test(lines[at][0]));
  const since = sent < 0 ? above : above.slice(0, sent);
  const sender = since.map(wordsOf).find((text) => /^(from|von|de|name):/i.test(text));
  const words = sender ?? [row, ...since.slice(0, 3)].map(wordsOf).find(isWords) ?? '';
  return words.length > NEAR.chars ? `${words.slice(0, NEAR.chars)}…` : words;
}
