/** `npm run test:slow -- [--shard 2/3]`: the tests that CI skips because they are tagged as slow. */
import { prepare } from './prepare.mjs';
import { applyShard } from './shard.mjs';

prepare();
applyShard();
const { browserTests, build, close, unitAndMemoryTests } = await import('./checks.mjs');
const { ensureEngines } = await import('./engines.mjs');
const { slowUnitTests } = await import('./reach.mjs');
const { ONLY_SLOW, SLOW_JOURNEY } = await import('./suites.mjs');

await build();
await ensureEngines();
await browserTests(['--grep', SLOW_JOURNEY]);
await unitAndMemoryTests(slowUnitTests(), { filter: ONLY_SLOW });
close();
