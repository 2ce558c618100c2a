/** The script of the story pages, one folder below the root of the site. It starts the playground's own worker. */
import { join } from 'node:path';
import { build, normalizePath, type Plugin, type Rolldown } from 'vite';

const ENTRY = 'src/figures/live/page.ts';
const WORKER = 'src/worker/main.ts';

let workerFile = '';

/** A plugin for the builds of workers, which end before that of the page. */
export function recordWorkerFile(): Plugin {
  return {
    name: 'record-worker-file',
    generateBundle(_options, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'chunk' && normalizePath(file.facadeModuleId ?? '').endsWith(WORKER))
          workerFile = file.fileName;
    },
  };
}

const started = (start: string, worker: string): string =>
  `${start}(new URL(${JSON.stringify(`../${worker}`)}, import.meta.url));\n`;

export const scriptInDevelopment = (): string =>
  `import { start } from '../${ENTRY}';\n${started('start', `${WORKER}?worker_file&type=module`)}`;

/** A script that defines one global name. It is bundled apart from the page, whose chunks would bring React. */
export async function bundleScript(entry: string, name: string): Promise<string> {
  const [{ output }] = (await build({
    configFile: false,
    logLevel: 'error',
    build: {
      write: false,
      target: 'es2022',
      lib: { entry: join(import.meta.dirname, '../../../..', entry), formats: ['iife'], name },
    },
  })) as Rolldown.RolldownOutput[];
  return output[0].code;
}

/** @throws Error when the page has no worker */
export async function scriptInBundle(bundle: Rolldown.OutputBundle): Promise<string> {
  if (!Object.hasOwn(bundle, workerFile)) throw new Error('The stories need the worker of the page.');
  return `${await bundleScript(ENTRY, 'figures')}\n${started('figures.start', workerFile)}`;
}
