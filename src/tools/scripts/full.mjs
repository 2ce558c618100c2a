/** `npm run test:full`: `npm run check`, and the tests that have no mark of a tier. */
import { prepare } from './prepare.mjs';

prepare();
const { build, checkSource, close, isFirstShard, runBrowserTests, runUnitTests } =
  await import('./checks.mjs');
const { ensureEngines } = await import('./engines.mjs');
const { selectTier } = await import('./tiers.mjs');

const tests = selectTier('full');
await Promise.all([isFirstShard && checkSource(), build().then(() => runUnitTests(tests))]);
await ensureEngines();
await runBrowserTests(tests);
close();
