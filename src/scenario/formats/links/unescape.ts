/** Undoes the escapes that browsers, chats and mail programs put into a link: those of URLs, HTML and Markdown. */
import { decodeString } from 'micromark-util-decode-string';

/** It exists in browsers and in Node. The simulation layers load the types of neither. */
declare const URLSearchParams: new (query: string) => { get(name: string): string | null };

/** A link may be escaped several times: `%252F`. */
const MAX_DEPTH = 5;

/**
 * Not for a worker: in a browser, `decodeString` asks the document for the names of HTML, so no table is downloaded.
 * @param noise the characters to remove, which may also stand within an escape
 */
export function unescapeLink(text: string, noise: RegExp): string {
  let before = text.replace(noise, '');
  for (let depth = 0; depth < MAX_DEPTH; depth++) {
    const after = decodeString(before.replace(/(?:%[\da-f]{2})+/gi, decodePercent)).replace(noise, '');
    if (after === before) break;
    before = after;
  }
  return before;
}

/** Unlike `decodeURIComponent`, this does not throw where a link was cut within a character. */
function decodePercent(escapes: string): string {
  return new URLSearchParams(`=${escapes}`).get('') ?? '';
}
