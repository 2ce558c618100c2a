/** The script of the story pages, one folder below the root of the site. It starts the playground's own worker. */
import { join } from 'node:path';
import { build, type Rolldown } from 'vite';

const ENTRY = 'src/figures/live/page.ts';
/** The file of the worker, where the page starts it. Packages have files of a like name. */
const WORKER = /new Worker\(new URL\([^)]*?(main-[\w-]+\.js)/;

const started = (start: string, worker: string): string =>
  `${start}(new URL(${JSON.stringify(`../${worker}`)}, import.meta.url));\n`;

export const scriptInDevelopment = (): string =>
  `import { start } from '../${ENTRY}';\n${started('start', 'src/worker/main.ts?worker_file&type=module')}`;

/** It is bundled apart from the page, whose chunks would bring React. @throws Error when the page has no worker */
export async function scriptInBundle(bundle: Rolldown.OutputBundle): Promise<string> {
  const [worker = ''] = Object.values(bundle).flatMap((file) =>
    file.type === 'chunk' ? (WORKER.exec(file.code)?.[1] ?? []) : [],
  );
  if (!Object.hasOwn(bundle, `assets/${worker}`)) throw new Error('The stories need the worker of the page.');
  const [{ output }] = (await build({
    configFile: false,
    logLevel: 'error',
    build: {
      write: false,
      target: 'es2022',
      lib: { entry: join(import.meta.dirname, '../../../..', ENTRY), formats: ['iife'], name: 'figures' },
    },
  })) as Rolldown.RolldownOutput[];
  return `${output[0].code}\n${started('figures.start', `assets/${worker}`)}`;
}
