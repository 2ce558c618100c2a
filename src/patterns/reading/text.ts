/**
 * Decodes the bytes of a file, whatever program has saved it. The page and the command line use the same function.
 */
import type { Checked } from './checked';

/** `TextDecoder` exists in browsers and in Node. The simulation layers load the types of neither. */
declare class TextDecoder {
  constructor(label?: string, options?: { fatal?: boolean });
  decode(bytes?: Uint8Array, options?: { stream?: boolean }): string;
}

export interface ReadText {
  text: string;
  /**
   * The position of the first character that is not valid Unicode. All similar characters may look wrong. −1 when
   * there is none.
   */
  foreignAt: number;
}

/** The first bytes of files that are not text, with advice for the user. */
const OTHERS: readonly [start: readonly number[], says: string][] = [
  [[0x1f, 0x8b], 'it is packed by gzip: unpack it first'],
  [[0x28, 0xb5, 0x2f, 0xfd], 'it is packed by zstd: unpack it first'],
  [[0xfd, 0x37, 0x7a, 0x58, 0x5a], 'it is packed by xz: unpack it first'],
  [[0x42, 0x5a, 0x68], 'it is packed by bzip2: unpack it first'],
  [[0x50, 0x4b, 0x03, 0x04], 'it is a zip archive or an Excel workbook: unpack it, or save the sheet as CSV'],
  [[0xd0, 0xcf, 0x11, 0xe0], 'it is an Excel workbook: save the sheet as CSV'],
  [[0xff, 0xfe, 0, 0], 'it is saved as UTF-32: save it as UTF-8'],
  [[0, 0, 0xfe, 0xff], 'it is saved as UTF-32: save it as UTF-8'],
];
const MARKS: readonly [start: readonly number[], encoding: string][] = [
  [[0xff, 0xfe], 'utf-16le'],
  [[0xfe, 0xff], 'utf-16be'],
];
/** The number of bytes that are decoded at once. */
const AT_ONCE = 1 << 22;
/** The number of bytes that are read to guess the encoding of a file without a byte order mark. */
const LOOKED_AT = 65_536;

/**
 * Decodes a file in UTF-8 or UTF-16, with or without a byte order mark. For other files the result names their
 * format, as part of a sentence. @param onWay called now and then, because a large file takes seconds
 */
export function readText(bytes: Uint8Array, onWay?: () => void): Checked<ReadText> {
  const other = OTHERS.find(([start]) => beginsWith(bytes, start));
  if (other) return { ok: false, problem: other[1] };
  const encoding = MARKS.find(([start]) => beginsWith(bytes, start))?.[1] ?? unmarked(bytes);
  if (encoding === null) return { ok: false, problem: 'it is no text' };
  if (encoding === 'utf-8') return { ok: true, value: readUtf8(bytes, onWay) };
  return { ok: true, value: { text: decoded(bytes, new TextDecoder(encoding), onWay), foreignAt: -1 } };
}

/** @throws TypeError for invalid bytes, when the decoder is strict */
function decoded(bytes: Uint8Array, decoder: TextDecoder, onWay?: () => void): string {
  const parts: string[] = [];
  for (let from = 0; from < bytes.length; from += AT_ONCE) {
    parts.push(decoder.decode(bytes.subarray(from, from + AT_ONCE), { stream: true }));
    onWay?.();
  }
  return parts.join('') + decoder.decode();
}

function beginsWith(bytes: Uint8Array, start: readonly number[]): boolean {
  return start.every((byte, place) => bytes[place] === byte);
}

/**
 * The encoding of bytes without a byte order mark, guessed from the zeros: UTF-16 has a zero beside each plain letter,
 * UTF-8 has none.
 */
function unmarked(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' | null {
  const head = bytes.subarray(0, LOOKED_AT);
  const zeros = [0, 0];
  for (let i = 0; i < head.length; i++) if (head[i] === 0) zeros[i & 1]++;
  const [even, odd] = zeros;
  // A few zeros do not matter, because some programs pad fields with them.
  if (even + odd <= head.length / 10) return 'utf-8';
  if (odd > 9 * even) return 'utf-16le';
  return even > 9 * odd ? 'utf-16be' : null;
}

function readUtf8(bytes: Uint8Array, onWay?: () => void): ReadText {
  try {
    return { text: decoded(bytes, new TextDecoder('utf-8', { fatal: true }), onWay), foreignAt: -1 };
  } catch {
    // Some bytes are not UTF-8.
  }
  const text = decoded(bytes, new TextDecoder(), onWay);
  const start = text.search(/[\x80-\uFFFF]/);
  const looked = text.slice(start, start + LOOKED_AT);
  const bad = looked.match(/\uFFFD/g)?.length ?? 0;
  const good = looked.match(/[\x80-\uFFFC]/g)?.length ?? 0;
  if (good >= bad) return { text, foreignAt: text.indexOf('\uFFFD') };
  // Old programs for Windows save one byte per letter, without naming the character set. With this decoder, different
  // letters at least stay different.
  const old = decoded(bytes, new TextDecoder('windows-1252'), onWay);
  return { text: old, foreignAt: old.search(/[\x80-\uFFFF]/) };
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
