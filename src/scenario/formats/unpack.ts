/** Unpacks what `pack` has made. It has its own file, because a page loads it only to open a link. */
import * as base64url from 'jose/base64url';
import type { Checked } from '../../patterns/reading/checked';
import { PACKED_CHARS, UNPACKED_BYTES, type Stream } from './pack';

// These exist in browsers and in Node. The simulation layers load the types of neither.
declare const Blob: new (parts: Uint8Array[]) => { stream(): Stream };
declare const DecompressionStream: new (format: string) => object;
declare const TextDecoder: new (
  label: string,
  options: { fatal: boolean },
) => { decode(bytes?: Uint8Array, options?: { stream: boolean }): string };

/** Unpacks a text up to the maximum size. If this fails, one sentence gives the reason. */
export async function unpack(packed: string): Promise<Checked<string>> {
  const problem = (what: string): Checked<never> => ({ ok: false, problem: what });
  if (packed.length > PACKED_CHARS)
    return problem(`it has ${packed.length} characters, and at most ${PACKED_CHARS} are read.`);
  if (packed.length % 4 === 1) return problem('its end is missing: the last character is incomplete.');
  try {
    const text = await inflate(base64url.decode(packed));
    return text === null
      ? problem(`unpacked it would hold more than ${UNPACKED_BYTES} bytes.`)
      : { ok: true, value: text };
  } catch {
    return problem('it cannot be unpacked, so it is cut off or damaged.');
  }
}

/**
 * The text of compressed bytes; null when it is longer than allowed.
 * @throws TypeError when the bytes are damaged
 */
async function inflate(bytes: Uint8Array): Promise<string | null> {
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw')).getReader();
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let text = '';
  let length = 0;
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return text + decoder.decode();
    length += value.length;
    if (length > UNPACKED_BYTES) {
      await reader.cancel();
      return null;
    }
    text += decoder.decode(value, { stream: true });
  }
}
