/** Decodes the bytes of a file. Every reader of files uses it: the page, the command line and the library. */
import type { Checked } from './checked';

/** `TextDecoder` exists in browsers and in Node. The simulation layers load the types of neither. */
declare class TextDecoder {
  constructor(label: string, options: { fatal: boolean });
  decode(bytes: Uint8Array, options: { stream: boolean }): string;
}

/** Decodes the next bytes of a file. With `stream`, more bytes follow, so these may end within a character. */
type TextReader = (bytes: Uint8Array, options?: { stream: boolean }) => Checked<string>;

const NOT_TEXT: Checked<never> = {
  ok: false,
  problem:
    'it is not text in UTF-8, or in UTF-16 with a byte order mark: save it as UTF-8 (a spreadsheet as “CSV UTF-8”), and unpack an archive first',
};

/** NUL is valid Unicode, so the decoder lets it pass. */
const HAS_NUL: Checked<never> = {
  ok: false,
  problem:
    'it has NUL characters, as binary files and UTF-16 without a byte order mark do: save it as UTF-8 without them',
};

/** The text of a file, or a problem that is part of a sentence. */
export const readText: TextReader = (bytes, options) => createTextReader()(bytes, options);

/** Reads one file, piece by piece. */
export function createTextReader(): TextReader {
  let decoder: TextDecoder | undefined;
  return (bytes, options = { stream: false }) => {
    decoder ??= new TextDecoder(encodingOf(bytes), { fatal: true });
    try {
      const text = decoder.decode(bytes, options);
      return text.includes('\0') ? HAS_NUL : { ok: true, value: text };
    } catch {
      return NOT_TEXT;
    }
  };
}

/** The encoding that the byte order mark names. */
function encodingOf([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

/** The position in a text as editors count it: `line 3, column 14`. */
export function placeIn(text: string, at: number): string {
  let line = 1;
  let from = 0;
  for (const { 0: end, index } of text.slice(0, at).matchAll(/\r\n?|\n/g)) {
    line++;
    from = index + end.length;
  }
  return `line ${line}, column ${at - from + 1}`;
}
