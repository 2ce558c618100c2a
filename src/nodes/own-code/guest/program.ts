/** The code of a node, as a scenario has it. */
export type Program = { readonly language: 'js' | 'ts'; readonly source: string };

/** The program of a node that names none. */
export const MAIN = 'main';

/** What runs depend on beside the source: the version of the API, and the start of the SHA-256 of `quickjs.wasm`. */
export const GUEST_REVISION: readonly [api: number, checksum: string] = [2, 'c1241b24'];

export const MOST_CODE_BYTES = 1_000_000;
/** Each has its own memory of WebAssembly, and a browser gives a page only so many. */
export const MOST_GUESTS = 32;

declare const TextEncoder: new () => { encode: (text: string) => Uint8Array };

/** Tells whether a text has more bytes in UTF-8. */
export function isLongerThan(text: string, bytes: number): boolean {
  return text.length * 3 > bytes && (text.length > bytes || new TextEncoder().encode(text).length > bytes);
}
