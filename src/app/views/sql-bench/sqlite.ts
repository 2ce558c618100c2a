/** The Web Worker that runs SQLite, so that the page can terminate a query that takes too long. */
import init from 'sql.js';
import wasm from 'sql.js/dist/sql-wasm-browser.wasm?url';
import { search, type Results } from './search';

/** `forbidden`: the page may not run WebAssembly. `missing`: SQLite could not be loaded. */
export type EngineMessage = 'ready' | 'forbidden' | 'missing' | Results;

/** The smallest valid WebAssembly module, only a header. Compiling it tests whether WebAssembly is allowed. */
const EMPTY_MODULE = new Uint8Array([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0]);

function postToPage(message: EngineMessage): void {
  self.postMessage(message);
}

async function start(): Promise<EngineMessage> {
  try {
    await WebAssembly.compile(EMPTY_MODULE);
  } catch {
    return 'forbidden';
  }
  const engine = await init({ locateFile: () => wasm });
  // The first search compiles much of the engine. That must not count as the time of a query.
  search(engine, '');
  self.addEventListener('message', ({ data }: MessageEvent<string>) => {
    postToPage(search(engine, data));
  });
  return 'ready';
}

start().then(postToPage, () => {
  postToPage('missing');
});
