/** Base64 with the alphabet for URLs and without padding. */
import { utf8 } from '../../kernel/shared/hash';

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

export function encodeBytes(bytes: ArrayLike<number>): string {
  let text = '';
  for (let bit = 0; bit < bytes.length * 8; bit += 6) {
    const at = bit >> 3;
    const pair = (bytes[at] << 8) | (at + 1 < bytes.length ? bytes[at + 1] : 0);
    text += ALPHABET[(pair >> (10 - (bit & 7))) & 63];
  }
  return text;
}

/** @param text has only letters of the alphabet */
export function decodeBytes(text: string): Uint8Array {
  const bytes = new Uint8Array((text.length * 6) >> 3);
  for (let at = 0; at < bytes.length; at++) {
    const letter = Math.floor((at * 8) / 6);
    const pair = (ALPHABET.indexOf(text[letter]) << 6) | ALPHABET.indexOf(text[letter + 1]);
    bytes[at] = pair >> (4 - ((at * 8) % 6));
  }
  return bytes;
}

export function encodeJson(value: object): string {
  return encodeBytes(utf8(JSON.stringify(value)));
}

/** The members of an encoded JSON object; null for anything else. */
export function decodeJson(text: string): Readonly<Record<string, unknown>> | null {
  let escaped = '';
  for (const byte of decodeBytes(text))
    escaped += byte < 128 && byte !== 37 ? String.fromCharCode(byte) : `%${byte.toString(16)}`;
  try {
    const value: unknown = JSON.parse(decodeURIComponent(escaped));
    return typeof value === 'object' && !Array.isArray(value) ? (value as Record<string, unknown>) : null;
  } catch {
    return null;
  }
}
