/** `npm run test:long`: every test that is tagged as slow or reads the switch `FAULTLINE_LONG`, with that switch on. */
import { prepare } from './prepare.mjs';

prepare();
const { browserTests, build, close, unitTests } = await import('./checks.mjs');
const { ensureEngines } = await import('./engines.mjs');
const { longTests } = await import('./reach.mjs');

const LONG = { FAULTLINE_LONG: '1' };
const { unit, browser } = longTests();
// Test files share a process, so these would also measure what others have left behind.
const ofMemory = unit.filter((file) => file.endsWith('/memory.test.ts'));

await build();
await unitTests(
  unit.filter((file) => !ofMemory.includes(file)),
  { env: LONG },
);
await unitTests(ofMemory, { env: LONG });
await ensureEngines();
await browserTests(browser, LONG);
close();
