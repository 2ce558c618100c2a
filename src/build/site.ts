/**
 * The extra files of a hosted playground: a service worker that knows all files, an address with a preview for each
 * lab, and a page for unknown addresses.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformWithOxc, type Plugin } from 'vite';
import { loadCatalogue } from './load-catalogue.ts';

const SRC = join(import.meta.dirname, '..');
const PUBLIC = join(SRC, '..', 'public');

/** Escapes a text for HTML. */
function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
}

/** A page that forwards to another address, for users and for programs that draw previews of links. */
function forwardPage(title: string, text: string, target: string, base: string, site: string | null): string {
  const [heading, description, to] = [title, text, target].map(escaped);
  const preview = [
    ['og:type', 'website'],
    ['og:site_name', 'Faultline'],
    ['og:title', heading],
    ['og:description', description],
    ...(site === null ? [] : [['og:image', escaped(`${site}screenshot.png`)]]),
  ].map(([property, content]) => `    <meta property="${property}" content="${content}" />\n`);
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta http-equiv="refresh" content="0; url=${to}" />
    <meta name="description" content="${description}" />
    <meta name="twitter:card" content="summary_large_image" />
${preview.join('')}    <link rel="icon" href="${base}mark.svg" type="image/svg+xml" />
    <title>${heading} · Faultline</title>
    <style>
      :root { color-scheme: light dark; }
      body { max-width: 32rem; margin: 15vh auto; padding: 0 1rem; font: 1rem/1.5 system-ui, sans-serif; }
    </style>
  </head>
  <body>
    <h1>${heading}</h1>
    <p>${description}</p>
    <p><a href="${to}">Open it in Faultline</a></p>
  </body>
</html>
`;
}

/** The service worker as a script, with the files of this version. */
async function serviceWorker(
  files: readonly string[],
  labs: readonly string[],
  version: string,
): Promise<string> {
  const source = readFileSync(join(SRC, 'offline', 'service-worker.ts'), 'utf8');
  const { code } = await transformWithOxc(source, 'service-worker.ts', { target: 'es2022' });
  const own = Object.entries({ VERSION: version, FILES: files, LABS: labs }).map(
    ([name, value]) => `const ${name} = ${JSON.stringify(value)};\n`,
  );
  return own.join('') + code.replace(/^export \{\};?$/m, '');
}

/** @param site the address of the page, which previews of links need for their picture */
export function site(site: string | null): Plugin {
  return {
    name: 'site',
    apply: 'build',
    generateBundle: {
      order: 'post',
      async handler(_options, bundle) {
        const files = Object.keys(bundle)
          .filter((name) => name !== 'index.html')
          .sort();
        // The screenshot is for previews of links alone.
        const plain = readdirSync(PUBLIC).filter((name) => name !== 'screenshot.png');
        // Names of built files contain a hash of their content. The page itself is identified by its first scripts.
        const hash = createHash('sha256').update(files.join('\n'));
        for (const name of plain) hash.update(readFileSync(join(PUBLIC, name)));
        const cards = (await loadCatalogue()).labs.map(({ card }) => card);
        const emit = (fileName: string, source: string): void => {
          this.emitFile({ type: 'asset', fileName, source });
        };
        emit(
          'service-worker.js',
          await serviceWorker(
            [...files, ...plain],
            cards.map(({ id }) => id),
            hash.digest('hex').slice(0, 12),
          ),
        );
        for (const { id, title, summary } of cards)
          emit(`${id}/index.html`, forwardPage(title, summary, `../#/${id}`, '../', site));
        emit('llms.txt', (await loadCatalogue()).skill);
        const root = site ?? '/';
        const lost = 'There is no page at this address. The playground is at its beginning.';
        emit('404.html', forwardPage('Not found', lost, root, root, site).replace(/.*http-equiv.*\n/, ''));
      },
    },
  };
}
