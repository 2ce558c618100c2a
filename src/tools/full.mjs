/** `npm run test:full`: lint, types, and all tests that `npm test` leaves out. */
import { prepare } from './prepare.mjs';

prepare();
const { browserTests, build, close, deadCode, format, isFirstShard, lint, types, unitTests } =
  await import('./checks.mjs');
const { ensureEngines } = await import('./engines.mjs');
const { isQuick, MAIN_JOURNEY, unitFiles } = await import('./suites.mjs');

/** Each of these uses one core, so they run beside the build and the unit tests. */
async function checkSource() {
  await types();
  await lint(['.']);
  await format(['.']);
  await deadCode();
}

await Promise.all([
  isFirstShard && checkSource(),
  build().then(() => unitTests(unitFiles().filter((file) => !isQuick(file)))),
]);
await ensureEngines();
await browserTests(['--grep-invert', MAIN_JOURNEY]);
close();
