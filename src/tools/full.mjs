/** `npm run test:full`: lint, types, and all tests that `npm test` leaves out. */
import { prepare } from './prepare.mjs';

prepare();
const { browserTests, build, close, deadCode, format, isFirstShard, lint, types, unitTests } =
  await import('./checks.mjs');
const { ensureEngines } = await import('./engines.mjs');
const { isQuick, MAIN_JOURNEY, unitFiles } = await import('./suites.mjs');

if (isFirstShard) {
  await types();
  await lint(['.']);
  // Each of these uses one core: two at a time.
  await Promise.all([format(['.']), deadCode()]);
}
await build();
await unitTests(unitFiles().filter((file) => !isQuick(file)));
await ensureEngines();
await browserTests(['--grep-invert', MAIN_JOURNEY]);
close();
