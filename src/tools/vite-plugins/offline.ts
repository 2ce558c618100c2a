/** Builds the service worker, with the list of the files that the page uses. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, type Plugin, type Rolldown } from 'vite';
import type { Release } from '../../offline/messages';
import { loadCatalogue } from './load-catalogue.ts';
import { MANUAL } from './stories/content.ts';

const ROOT = join(import.meta.dirname, '../../..');

/** The files of `public/` that the page uses. Others may be there for the host, which need not even serve them. */
const PUBLIC_FILES = [
  'start.js',
  'manifest.webmanifest',
  'mark.svg',
  'icon-192.png',
  'icon-512.png',
  'icon-maskable.png',
];

/** A classic script, because not every browser runs modules as service workers. */
async function buildServiceWorker(release: Release): Promise<string> {
  const { output } = (await build({
    configFile: false,
    logLevel: 'error',
    define: { RELEASE: JSON.stringify(release) },
    build: {
      write: false,
      target: 'es2022',
      rolldownOptions: { input: join(ROOT, 'src/offline/service-worker.ts'), output: { format: 'iife' } },
    },
  })) as Rolldown.RolldownOutput;
  return output[0].code;
}

export function offline(): Plugin {
  return {
    name: 'offline',
    apply: 'build',
    generateBundle: {
      order: 'post',
      async handler(_options, bundle) {
        const page = bundle['index.html'];
        const entry = Object.values(bundle).find((file) => file.type === 'chunk' && file.isEntry);
        if (page.type !== 'asset' || !entry) return this.error('The build has no page.');
        const assets = Object.keys(bundle).filter((name) => name.startsWith('assets/'));
        // The name of an asset contains a hash of its content.
        const hash = createHash('sha256').update(assets.sort().join('\n')).update(page.source);
        for (const name of PUBLIC_FILES) hash.update(readFileSync(join(ROOT, 'public', name)));
        const manual = Object.values(bundle)
          .filter((file) => file.type === 'asset')
          .filter(({ fileName }) => fileName.startsWith(MANUAL))
          .sort((a, b) => (a.fileName < b.fileName ? -1 : 1));
        for (const file of manual) hash.update(file.source);
        const { labs, outages } = await loadCatalogue();
        const source = await buildServiceWorker({
          version: hash.digest('hex').slice(0, 12),
          entry: entry.fileName,
          files: [...assets, ...PUBLIC_FILES],
          manual: manual.map(({ fileName }) => fileName.replace(/index\.html$/, '')),
          labs: [...labs.map(({ card }) => card.id), ...outages.map(({ labId }) => labId)],
        });
        this.emitFile({ type: 'asset', fileName: 'service-worker.js', source });
      },
    },
  };
}
