/** In the worker of the page each tool is a file. */
import address from 'quickjs-wasi/quickjs.wasm?url';
import type { Program } from './program';
import { tools } from './tools';

declare function fetch(address: string): Promise<{ arrayBuffer: () => Promise<ArrayBuffer> }>;
declare const WebAssembly: { compile: (bytes: Uint8Array) => Promise<object> };

export async function loadTools(language: Program['language']): Promise<void> {
  tools.wasm ??= await fetchWasm();
  // While another worker runs QuickJS, WebKit can take so long to compile it that a blocked worker would count as hung.
  // If the site's policy forbids it, the first guest reports the browser's reason.
  tools.compiled ??= await WebAssembly.compile(tools.wasm()).catch(() => undefined);
  if (language === 'ts') tools.withoutTypes = (await import('./typescript')).withoutTypes;
}

async function fetchWasm(): Promise<() => Uint8Array> {
  const bytes = await fetch(address)
    .then(async (answer) => new Uint8Array(await answer.arrayBuffer()))
    .catch(() => new Uint8Array());
  // Some hosts answer with a page when a file is missing.
  if (String.fromCharCode(...bytes.subarray(1, 4)) !== 'asm')
    throw new Error('quickjs.wasm could not be loaded.');
  return () => bytes;
}
