/** A Vite plugin that adds the story pages (static articles on labs and outages) to the build and the dev server. */
import type { Plugin } from 'vite';
import { loadCatalogue } from '../load-catalogue.ts';
import { storyIn } from '../reading.ts';
import { siteAddress } from '../site-address.ts';
import type { Files } from './content.ts';
import { fontsInBundle, fontsInPackages } from './fonts.ts';
import { loadStoryFiles } from './load.ts';
import { scriptInBundle, scriptInDevelopment } from './script.ts';
import { sendFile } from './serve.ts';
import { loadSteps } from './steps.ts';

/** The files of `storyFiles` that the development server answers. */
const SERVED = /^\/((?:stories|glossary|(?:outages\/)?[\w-]+\/story)\/)([\w.-]*)(?:\?|$)/;

async function filesWith(fonts: string, script: string, site: string | null): Promise<Files> {
  const [catalogue, steps] = await Promise.all([loadCatalogue(), loadSteps()]);
  return loadStoryFiles({ catalogue, steps, storyIn, fonts, script, site });
}

/** @param siteUrl the value of `SITE_URL` */
export function stories(siteUrl: string | undefined): Plugin {
  return {
    name: 'stories',
    apply: (_config, { mode }) => mode !== 'test',
    buildStart() {
      // Threads draw beside the rest of the build. `generateBundle` reports their errors.
      if (this.environment.mode === 'build') loadSteps().catch(() => undefined);
    },
    generateBundle: {
      order: 'post',
      async handler(_options, bundle) {
        const site = siteAddress(siteUrl);
        if (site === null) this.info('SITE_URL is not set, so the build writes no sitemap.xml.');
        for (const [fileName, source] of await filesWith(
          fontsInBundle(bundle),
          await scriptInBundle(bundle),
          site,
        ))
          this.emitFile({ type: 'asset', fileName, source });
      },
    },
    configureServer({ middlewares }) {
      let made: Promise<Files> | undefined;
      middlewares.use((request, response, next) => {
        const [, folder = '', name = ''] = SERVED.exec(request.url ?? '') ?? [];
        if (folder === '') {
          next();
          return;
        }
        // Each page is made anew, so that it shows the last edit. Its styles and pictures come from the same files.
        if (name === '' || !made) made = filesWith(fontsInPackages(), scriptInDevelopment(), null);
        made.then((files) => {
          sendFile(files, folder + name, response);
        }, next);
      });
    },
  };
}
