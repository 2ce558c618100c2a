/** What guests need from their host. It is large, so the page fetches it only for a scenario with programs. */

export const tools: {
  /** The bytes of `quickjs.wasm`. */
  wasm?: () => Uint8Array;
  /** Their `WebAssembly.Module`. The first guest compiles it, unless the host has. */
  compiled?: object;
  /** Makes JavaScript of TypeScript, line for line. */
  withoutTypes?: (source: string) => string;
} = {};
