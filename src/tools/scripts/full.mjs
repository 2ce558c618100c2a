/** `npm run test:full`: `npm run check`, and the tests that `npm test` leaves out, except those tagged as slow. */
import { prepare } from './prepare.mjs';

prepare();
const { browserTests, build, checkSource, close, isFirstShard, unitTests } = await import('./checks.mjs');
const { ensureEngines } = await import('./engines.mjs');
const { isQuick, MAIN_JOURNEY, NOT_SLOW, SLOW_JOURNEY, unitFiles } = await import('./suites.mjs');

await Promise.all([
  isFirstShard && checkSource(),
  build().then(() =>
    unitTests(
      unitFiles().filter((file) => !isQuick(file)),
      { filter: NOT_SLOW },
    ),
  ),
]);
await ensureEngines();
await browserTests(['--grep-invert', `${MAIN_JOURNEY}|${SLOW_JOURNEY}`]);
close();
