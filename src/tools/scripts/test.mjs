/** `npm test`: the tests that are marked as quick. `npm run test:full` has all other checks. */
import { prepare } from './prepare.mjs';

prepare();
const { build, close, runBrowserTests, runUnitTests } = await import('./checks.mjs');
const { selectTier } = await import('./tiers.mjs');

const tests = selectTier('quick');
// No main journey reads a story, and their pictures take a minute. `.ci/run` needs them later anyway.
const drawsStories = process.env.FAULTLINE_WHOLE_BUILD !== undefined;
await Promise.all([build(drawsStories), runUnitTests(tests)]);
await runBrowserTests(tests);
close();
