/** Converts the HTTP request in the editor to a simulator input, and decodes and replaces its JWT. Pure. */
import * as base64url from 'jose/base64url';

/** The longest text that an input can have. */
export const MAX_REQUEST_LENGTH = 200;

/**
 * Encodes a request as one line, with `\n` for line breaks. Whitespace is normalised so that the command line parses it
 * unchanged.
 */
export function toInputLine(draft: string): string {
  const [head = '', ...body] = draft.trim().split(/\n\s*\n/);
  const lines = head.split('\n').map((line) => line.trim());
  return [...lines, ...(body.length > 0 ? ['', body.join(' ')] : [])].join('\\n').replace(/\s+/g, ' ');
}

/** A signed token with its first two parts decoded. */
export interface Token {
  header: string;
  claims: string;
  signature: string;
}

const TOKEN = /(?<=Bearer +)([\w-]*)\.([\w-]*)\.([\w-]*)/;

function decodePart(part: string): string {
  return new TextDecoder().decode(base64url.decode(part));
}

/** The bearer token in a message; null when there is none that can be decoded. */
export function findBearerToken(text: string): Token | null {
  const [found, header = '', claims = '', signature = ''] = TOKEN.exec(text) ?? [];
  // A length of 4n + 1 is not valid Base64: one character holds no whole byte.
  if (found === undefined || [header, claims].some(({ length }) => length % 4 === 1)) return null;
  return { header: decodePart(header), claims: decodePart(claims), signature };
}

/** The message with another token. Nothing is signed again: the page has no key. */
export function withToken(text: string, { header, claims, signature }: Token): string {
  return text.replace(
    TOKEN,
    () => `${base64url.encode(header)}.${base64url.encode(claims)}.${signature.replace(/[^\w-]/g, '')}`,
  );
}
