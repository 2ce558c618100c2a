/** `npm run bench`: measures the kernel, the worker and the page against their goals. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { prepare } from './prepare.mjs';

prepare();
const { nodeBundle, root } = await import('./build.mjs');
const { ensureBrowser, installedBrowser } = await import('./browser.mjs');

function findBrowser() {
  const missing = ensureBrowser();
  if (missing !== null) throw new Error(missing);
  return installedBrowser();
}

const bundle = nodeBundle('tools/benchmarks/main');
const bundleWithTwins = () => nodeBundle('tools/benchmarks/main', 'twins');
const { FAULTLINE_BASELINE } = process.env;
const baseline = FAULTLINE_BASELINE ? resolve(FAULTLINE_BASELINE) : undefined;
if (baseline && !existsSync(join(baseline, 'index.html'))) {
  console.error(`FAULTLINE_BASELINE has no index.html in ${baseline}: name the folder of a built page.`);
  process.exit(2);
}
const { bench } = await import(pathToFileURL(bundle).href);
try {
  process.exitCode = await bench(process.argv.slice(2), {
    root,
    bundle,
    bundleWithTwins,
    findBrowser,
    baseline,
  });
} catch (error) {
  console.error(`The benchmark stopped: ${error instanceof Error ? error.message : String(error)}`);
  process.exitCode = 1;
}
