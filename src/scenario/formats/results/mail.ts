/**
 * Decodes the mails in a text. A teacher may paste several mails and a chat at once, and a parser would drop all that
 * follows the first mail. So it gets the encoded parts one by one, and the other lines stay as they are.
 */

/** A line of the text, and its number from 1. A decoded line has a number within its encoded part. */
export type Line = readonly [text: string, number: number];

const ENCODING = /^content-transfer-encoding:\s*(?:(base64)|quoted-printable)/i;
const HEADER = /^(?:[\w-]+:|[ \t]+\S)/;
const AFTER_BASE64 = /^(?![A-Za-z\d+/]+=*\s*$)/;
/** A boundary, or the start of the next mail. */
const AFTER_QUOTED_PRINTABLE = /^(?:--\S|from[: ]|content-[\w-]+:)/i;

export async function decodedLines(text: string): Promise<Line[]> {
  const raw = text.split(/\r\n?|\n/);
  const lines: Line[] = [];
  let row = 0;
  const takeUntil = (isEnd: (line: string) => boolean): string[] => {
    const from = row;
    while (row < raw.length && !isEnd(raw[row])) row++;
    return raw.slice(from, row);
  };
  while (row < raw.length) {
    const first = row;
    const headers = takeUntil((line) => !HEADER.test(line));
    for (const [i, line] of raw.slice(first, ++row).entries()) lines.push([line, first + i + 1]);
    const encoding = headers.map((line) => ENCODING.exec(line)).find((match) => match !== null);
    if (!encoding || raw[row - 1] !== '') continue;
    const start = row;
    const end = encoding[1] ? AFTER_BASE64 : AFTER_QUOTED_PRINTABLE;
    const body = takeUntil((line) => end.test(line));
    for (const [i, line] of (await decodePart(headers, body)).entries())
      lines.push([line, Math.min(start + i + 1, row)]);
  }
  return lines;
}

/** The lines of a part that holds text; none for a picture or another file. */
async function decodePart(headers: readonly string[], body: readonly string[]): Promise<string[]> {
  const { default: PostalMime } = await import('postal-mime');
  const part = [...headers, '', ...body].join('\n');
  const { text, html, attachments } = await PostalMime.parse(part, { attachmentEncoding: 'utf8' });
  const files = attachments.filter(({ mimeType }) => /^(text|message)\/|json$/.test(mimeType));
  return [html ?? text ?? '', ...files.map(({ content }) => content as string)]
    .join('\n')
    .trimEnd()
    .split(/\r\n?|\n/);
}
