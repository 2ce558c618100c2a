/** `npm test`: the quick unit tests and the main journeys in the browser. `npm run test:full` has all other checks. */
import { prepare } from './prepare.mjs';

prepare();
const { browserTests, build, close, unitTests } = await import('./checks.mjs');
const { isQuick, MAIN_JOURNEY, NOT_SLOW, unitFiles } = await import('./suites.mjs');

// No main journey reads a story, and their pictures take a minute. `.ci/run` needs them later anyway.
const drawsStories = process.env.FAULTLINE_WHOLE_BUILD !== undefined;
await Promise.all([build(drawsStories), unitTests(unitFiles().filter(isQuick), { filter: NOT_SLOW })]);
await browserTests(['--grep', MAIN_JOURNEY]);
close();
