/**
 * `npm run test:long -- [--shard 2/3]`: every test that is tagged as slow or reads the switch `FAULTLINE_LONG`, with that
 * switch on.
 */
import { prepare } from './prepare.mjs';
import { applyShard } from './shard.mjs';

prepare();
applyShard();
const { browserTests, build, close, unitAndMemoryTests } = await import('./checks.mjs');
const { ensureEngines } = await import('./engines.mjs');
const { longTests } = await import('./reach.mjs');

const LONG = { FAULTLINE_LONG: '1' };
const { unit, browser } = longTests();

await build();
await unitAndMemoryTests(unit, { env: LONG });
await ensureEngines();
await browserTests(browser, LONG);
close();
