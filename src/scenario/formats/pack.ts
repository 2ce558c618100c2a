/**
 * Packs texts for an address. They are compressed with deflate, and encoded in base64 with URL-safe
 * characters.
 */
import * as base64url from 'jose/base64url';

// These exist in browsers and in Node. The simulation layers load the types of neither.
export interface Stream {
  pipeThrough(through: object): Stream;
  getReader(): {
    read(): Promise<{ done: true; value: undefined } | { done: false; value: Uint8Array }>;
    cancel(): Promise<void>;
  };
}
declare const Blob: new (parts: string[]) => { stream(): Stream };
declare const Response: new (body: Stream) => { arrayBuffer(): Promise<ArrayBuffer> };
declare const CompressionStream: new (format: string) => object;

/**
 * The maximum size of an unpacked text. A link has some hundred bytes, but a malicious text could unpack to a
 * thousand times its size.
 */
export const UNPACKED_BYTES = 1_000_000;
/** The maximum size of an address that is read. */
export const PACKED_CHARS = 200_000;

/** Packs a text. */
export async function pack(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  return base64url.encode(new Uint8Array(await new Response(stream).arrayBuffer()));
}
