/**
 * The extra files of a hosted playground: a service worker that knows all files, an address with a preview for each
 * lab and outage, and a page for unknown addresses.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformWithOxc, type Plugin } from 'vite';
import { loadCatalogue } from './load-catalogue.ts';
import { siteAddress } from './site-address.ts';
import { PREVIEW, rootFrom, storyPath } from './stories/content.ts';

const SRC = join(import.meta.dirname, '..');
const PUBLIC = join(SRC, '..', 'public');

/** Escapes a text for HTML. */
function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
}

interface Signpost {
  title: string;
  text: string;
  /** The way to the root of the site. */
  root: string;
  /** The lab or outage to which the page forwards. */
  labId?: string;
  /** The absolute address of the preview picture. */
  image: string | null;
}

/**
 * Forwards to a lab, and without scripts to its story. Of two such elements, some browsers follow the first and some
 * the last.
 */
function forwarding(to: string): string {
  const refresh = (url: string): string => `<meta http-equiv="refresh" content="0; url=${url}" />`;
  const toStory = `<noscript>${refresh('story/')}</noscript>`;
  return [toStory, refresh(to), toStory].map((line) => `    ${line}\n`).join('');
}

/** A page that leads to another address, for users and for programs that draw previews of links. */
function signpostPage({ title, text, root, labId, image }: Signpost): string {
  const [heading, description, base] = [title, text, root].map(escaped);
  const to = labId === undefined ? base : `${base}#/${labId}`;
  const [story, words] = labId === undefined ? [`${base}stories/`, 'the stories'] : ['story/', 'its story'];
  const preview = [
    ['og:type', 'website'],
    ['og:site_name', 'Faultline'],
    ['og:title', heading],
    ['og:description', description],
    ...(image === null ? [] : [['og:image', escaped(image)]]),
  ].map(([property, content]) => `    <meta property="${property}" content="${content}" />\n`);
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
${labId === undefined ? '' : forwarding(to)}    <meta name="description" content="${description}" />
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
    <p><a href="${story}">Read ${words}</a></p>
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

/** @param siteUrl the value of `SITE_URL`, which previews of links need for their picture */
export function site(siteUrl: string | undefined): Plugin {
  let site: string | null = null;
  return {
    name: 'site',
    apply: 'build',
    configResolved() {
      site = siteAddress(siteUrl);
    },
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
        const { labs, outages, skill } = await loadCatalogue();
        const cards = [
          ...labs.map(({ card }) => card),
          ...outages.map(({ labId, outage }) => ({ ...outage, id: labId })),
        ];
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
        for (const { id, title, summary } of cards) {
          const image = site && `${site}${storyPath(id)}${PREVIEW}`;
          emit(
            `${id}/index.html`,
            signpostPage({ title, text: summary, root: rootFrom(`${id}/`), labId: id, image }),
          );
        }
        emit('llms.txt', skill);
        const text = 'There is no page at this address. The playground is at its beginning.';
        const image = site && `${site}screenshot.png`;
        emit('404.html', signpostPage({ title: 'Not found', text, root: site ?? '/', image }));
      },
    },
  };
}
