/** Runs modules of the project during its build. They are bundled first: one by one they load five times slower. */
import { createHash } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build, type Rolldown } from 'vite';
import { renameWhenFree } from '../scripts/build.mjs';

const CACHE = join(import.meta.dirname, '../../../node_modules/.cache/faultline-build');

/** The file in which the result for a text is kept. */
export const cachePath = (text: string, ending: string): string =>
  join(CACHE, `${createHash('sha1').update(text).digest('hex')}.${ending}`);

/** Another build may read the file at the same time, so it appears whole or not at all. */
export function writeWhole(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.${process.pid}`, content);
  renameWhenFree(`${path}.${process.pid}`, path);
}

/** A file of this folder with all that it imports, as one module. */
export async function bundle(entry: string, withPackages: boolean): Promise<string> {
  const { output } = (await build({
    configFile: false,
    logLevel: 'error',
    ssr: { noExternal: withPackages || undefined },
    build: {
      ssr: join(import.meta.dirname, entry),
      write: false,
      rolldownOptions: { output: { codeSplitting: false } },
    },
  })) as Rolldown.RolldownOutput;
  return output[0].code;
}
