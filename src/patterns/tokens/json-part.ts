/** The header and the claims of a token: JSON in base64url. */
import * as base64url from 'jose/base64url';

/** `TextDecoder` exists in browsers and in Node. The simulation layers load the types of neither. */
declare class TextDecoder {
  constructor(label: string, options: { fatal: boolean; ignoreBOM: boolean });
  decode(bytes: Uint8Array): string;
}

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

export function encodeJson(value: object): string {
  return base64url.encode(JSON.stringify(value));
}

/** The members of an encoded JSON object; null for anything else. */
export function decodeJson(text: string): Readonly<Record<string, unknown>> | null {
  try {
    const value: unknown = JSON.parse(decoder.decode(base64url.decode(text)));
    return typeof value === 'object' && !Array.isArray(value) ? (value as Record<string, unknown>) : null;
  } catch {
    return null;
  }
}
