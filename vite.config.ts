import react from '@vitejs/plugin-react';
import type { BuildEnvironmentOptions } from 'vite';
import { defineConfig } from 'vitest/config';
import packageJson from './package.json' with { type: 'json' };
import { PAGE_CHUNKS, WORKER_CHUNKS } from './src/tools/vite-plugins/chunks.ts';
import { kindsAsData } from './src/tools/vite-plugins/kinds.ts';
import { besideCommandLine } from './src/tools/vite-plugins/library.ts';
import { machineSnippets } from './src/tools/vite-plugins/machine-snippets.ts';
import { notices } from './src/tools/vite-plugins/notices.ts';
import { offline } from './src/tools/vite-plugins/offline.ts';
import { contentSecurityPolicy } from './src/tools/vite-plugins/policy.ts';
import { labsToRead } from './src/tools/vite-plugins/reading.ts';
import { searchEntries } from './src/tools/vite-plugins/search/plugin.ts';
import { twins } from './src/tools/vite-plugins/shown/twins.ts';
import { repositoryAddress } from './src/tools/vite-plugins/site-address.ts';
import { site } from './src/tools/vite-plugins/site.ts';
import { manual } from './src/tools/vite-plugins/stories/manual/plugin.ts';
import { stories } from './src/tools/vite-plugins/stories/plugin.ts';
import { recordWorkerFile } from './src/tools/vite-plugins/stories/script.ts';
import { storiesLater } from './src/tools/vite-plugins/stories/steps-later.ts';
import { exportsAreValues, listsStayFresh, testFiles } from './src/tools/vite-plugins/unit-tests.ts';
import { variantNames } from './src/tools/vite-plugins/variant-names.ts';

const { SITE_URL, REPOSITORY_URL, FAULTLINE_UNFINISHED, FAULTLINE_LONG } = process.env;
const { ofWorker, ofPage } = notices();

const forBrowser: BuildEnvironmentOptions = {
  target: 'es2022',
  assetsInlineLimit: 0,
  // In one style sheet the order of the rules does not depend on the order in which pages are opened.
  cssCodeSplit: false,
  rolldownOptions: { output: { codeSplitting: PAGE_CHUNKS } },
};

const forNode: BuildEnvironmentOptions = {
  target: 'node26',
  copyPublicDir: false,
  rolldownOptions: {
    // V8 folds top-level constants into the code that it compiles, but not variables.
    output: { banner: '#!/usr/bin/env node', entryFileNames: 'main.js', topLevelVar: false },
  },
};

export default defineConfig(({ mode, isSsrBuild = false }) => ({
  base: './',
  define: {
    'import.meta.env.VERSION': JSON.stringify(packageJson.version),
    'import.meta.env.REPOSITORY_URL': JSON.stringify(repositoryAddress(REPOSITORY_URL)),
  },
  plugins: [
    react(),
    twins(mode === 'twins' ? undefined : 'serve'),
    labsToRead(),
    kindsAsData(),
    variantNames(),
    searchEntries(),
    machineSnippets(),
    besideCommandLine(),
    listsStayFresh(),
    exportsAreValues(),
    (!isSsrBuild || mode === 'package') && ofPage(),
    !isSsrBuild && [
      contentSecurityPolicy(),
      manual(SITE_URL),
      offline(),
      site(SITE_URL),
      storiesLater(FAULTLINE_UNFINISHED) ?? stories(SITE_URL),
    ],
  ],
  worker: {
    format: 'es',
    plugins: () => [twins(), ofWorker(), recordWorkerFile()],
    rolldownOptions: { output: { codeSplitting: WORKER_CHUNKS } },
  },
  // The package has no dependencies.
  ssr: { noExternal: mode === 'package' ? true : undefined },
  build: isSsrBuild ? forNode : forBrowser,
  test: {
    include: testFiles(),
    environment: 'node',
    // Other style sheets are empty in tests. Pictures of stories take their colours from this one.
    css: { include: [/tokens\.css\?raw$/] },
    // All cores: by itself it leaves one of them idle.
    maxWorkers: '100%',
    // Simulations make much short-lived garbage, which a larger young generation collects less often.
    execArgv: ['--max-semi-space-size=64'],
    // Files share the modules of their worker: loading every kind anew for each takes longer than most tests.
    isolate: false,
    // Modules are read again from `node_modules` as long as their source is the same: half the time of a small run.
    fsModuleCache: true,
    // A machine that does much else at the same time is slow, not wrong.
    testTimeout: 30_000,
    hookTimeout: 120_000,
    testNamePattern: FAULTLINE_LONG === undefined ? /^(?!.*@long\b)/ : undefined,
    setupFiles: [
      'src/kernel/testing/setup.ts',
      'src/scenario/testing/setup.ts',
      'src/app/state/testing/setup.ts',
    ],
  },
}));
