/** `npm start` does not wait for pictures. It builds placeholders, and `tools/scripts/finish.mjs` replaces them. */
import type { Plugin } from 'vite';
import { loadCatalogue } from '../load-catalogue.ts';
import { GLOSSARY, LIST, storyPath } from './content.ts';
import { areStepsCached } from './steps.ts';

const PLACEHOLDER = `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="color-scheme" content="dark light" />
    <meta http-equiv="refresh" content="3" />
    <title>The stories are being drawn · Faultline</title>
  </head>
  <body style="max-width: 32rem; margin: 15vh auto; padding: 0 1rem; font: 1rem/1.5 system-ui, sans-serif">
    <h1>The stories are being drawn</h1>
    <p>This takes about a minute, and the page then reloads by itself. If it fails, the terminal says why.</p>
  </body>
</html>
`;

/**
 * Stands in for the plugin of the stories.
 * @param mark the name of a file that marks the build as unfinished. Without one, the build waits for its pictures
 * @returns null when there is nothing to put off
 */
export function storiesLater(mark: string | undefined): Plugin | null {
  if (mark === undefined || areStepsCached()) return null;
  return {
    name: 'stories-later',
    apply: 'build',
    generateBundle: {
      order: 'post',
      async handler() {
        const { labs, outages } = await loadCatalogue();
        const ids = [...labs.map(({ card }) => card.id), ...outages.map(({ labId }) => labId)];
        for (const path of [LIST, GLOSSARY, ...ids.map(storyPath)])
          this.emitFile({ type: 'asset', fileName: `${path}index.html`, source: PLACEHOLDER });
        this.emitFile({
          type: 'asset',
          fileName: mark,
          source: 'The stories are missing: run "npm run build".\n',
        });
      },
    },
  };
}
