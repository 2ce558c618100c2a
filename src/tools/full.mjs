/** `npm run test:full`: lint, types, and all tests that `npm test` leaves out. */
import { prepare } from './prepare.mjs';

prepare();
const { browserTests, build, close, deadCode, format, isFirstShard, lint, types, unitTests } =
  await import('./checks.mjs');
const { ensureEngines } = await import('./engines.mjs');
const { isQuick, MAIN_JOURNEY, unitFiles } = await import('./suites.mjs');

const others = async () => {
  await format(['.']);
  await deadCode();
};
if (isFirstShard) {
  await types();
  // Each of these uses one core: two at a time.
  await Promise.all([lint(['.']), others()]);
}
await Promise.all([build(), unitTests(unitFiles().filter((file) => !isQuick(file)))]);
await ensureEngines();
await browserTests(['--grep-invert', MAIN_JOURNEY]);
close();
