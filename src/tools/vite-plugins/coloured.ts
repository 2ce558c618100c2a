/** Coloured code, from the cache or from a thread of its own. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { CodeLine } from '../../scenario/lab/story';
import { bundle, cachePath, writeWhole } from './bundled.ts';

type Colour = (source: string) => Promise<string>;

/** The colours also depend on these files. The second names the version of Shiki. */
const METHOD = ['code.ts', '../../../package.json']
  .map((file) => readFileSync(join(import.meta.dirname, file), 'utf8'))
  .join();

async function startThread(): Promise<Colour> {
  const code = await bundle('colour-thread.ts', false);
  const path = cachePath(code, 'mjs');
  writeWhole(path, code);
  const worker = new Worker(path);
  const waiting: { resolve: (json: string) => void; reject: (error: unknown) => void }[] = [];
  worker.on('message', (json: string) => {
    waiting.shift()?.resolve(json);
    // An idle thread must not keep the process alive.
    if (waiting.length === 0) worker.unref();
  });
  worker.on('error', (error) => {
    thread = undefined;
    for (const { reject } of waiting) reject(error);
  });
  return (source) =>
    new Promise((resolve, reject) => {
      waiting.push({ resolve, reject });
      worker.ref();
      worker.postMessage(source);
    });
}

let thread: Promise<Colour> | undefined;
const known = new Map<string, Promise<CodeLine[]>>();

async function colour(source: string): Promise<CodeLine[]> {
  const path = cachePath(METHOD + source, 'json');
  if (!existsSync(path)) writeWhole(path, await (await (thread ??= startThread()))(source));
  return JSON.parse(readFileSync(path, 'utf8')) as CodeLine[];
}

/** Several labs show the same file. */
export function coloured(source: string): Promise<CodeLine[]> {
  const lines = known.get(source) ?? colour(source);
  known.set(source, lines);
  return lines;
}
