/**
 * `npm run test:slow` and `test:long`, with `-- [--list] [--shard 2/3] [src/labs …]`. They run the files of their tier
 * that have not passed on the present code, so they can be stopped and started again.
 */
import { Failure } from './failure.mjs';
import { prepare } from './prepare.mjs';
import { readShard } from './shard.mjs';

prepare();
const { browserTests, build, close, unitTests } = await import('./checks.mjs');
const { ensureEngines } = await import('./engines.mjs');
const { isBrowserTest, isUnitTest } = await import('./files.mjs');
const { reachedBy, testsImporting } = await import('./reach.mjs');
const { latestResults, presentTree, resultsFolder, saveTree } = await import('./results.mjs');
const { narrow, selectTier } = await import('./tiers.mjs');

const tier = process.argv[2] === 'long' ? 'long' : 'slow';
const words = process.argv.slice(3);
const paths = words.filter((word) => /^(src|e2e)\b/.test(word));
const options = words.filter((word) => word !== '--list' && !paths.includes(word));
const [shard, shards] = (readShard(options, process.env.npm_config_shard) ?? '1/1').split('/').map(Number);

const selections = selectTier(tier);
const all = selections.flatMap((one) => one.files).sort();
const unknown = paths.find((path) => !all.some((file) => file.startsWith(path)));
if (unknown)
  throw new Failure(`No ${tier} test has a path that begins with "${unknown}": --list names them.`);
const files = all
  .filter((file) => paths.length === 0 || paths.some((path) => file.startsWith(path)))
  .filter((_, index) => index % shards === shard - 1);

const suite = `${tier} ${process.env.FAULTLINE_LABS ?? ''}`.trim();
const present = presentTree();
const tree = saveTree(present);

/** @returns {{ file: string, state: string, seconds: number }[]} */
function readStates() {
  const results = latestResults(suite, present, (changed) => {
    const { unit, browser } = reachedBy(changed);
    return [...unit, ...browser];
  });
  return files.map((file) => {
    const result = results.get(file);
    if (!result) return { file, state: 'not run', seconds: 0 };
    const state = result.failures.length > 0 ? 'failed' : result.isOutdated ? 'outdated' : 'passed';
    return { file, state, seconds: result.seconds };
  });
}

/** @param {ReturnType<typeof readStates>} states @returns {string[]} the files that have not passed */
function summarise(states) {
  const open = states.filter(({ state }) => state !== 'passed').map(({ file }) => file);
  const minutes = Math.round(states.reduce((sum, { seconds }) => sum + seconds, 0) / 60);
  const passed = `${files.length - open.length} of ${files.length} ${tier} files have passed on this code`;
  console.log(`\n${passed}. Recorded time: ${minutes} min on one core, in ${resultsFolder()}.`);
  return open;
}

/** @param {string[]} open */
async function run(open) {
  let done = files.length - open.length;
  /** @param {import('./tiers.mjs').Selection} selection */
  const envOf = (selection) => {
    /** @type {import('./progress.mjs').Progress} */
    const progress = { suite, tree, done, total: files.length };
    done += selection.files.length;
    return { FAULTLINE_PROGRESS: JSON.stringify(progress), ...(tier === 'long' && { FAULTLINE_LONG: '1' }) };
  };
  const todo = narrow(selections, (file) => open.includes(file));
  // Test files share a process, so those that measure its heap would also measure what others have left behind.
  const ofMemory = testsImporting('src/run/testing/memory.ts');
  const isOfMemory = (/** @type {string} */ file) => ofMemory.includes(file);
  const unit = narrow(todo, isUnitTest);
  const browser = narrow(todo, isBrowserTest);
  await build();
  for (const one of [...narrow(unit, (file) => !isOfMemory(file)), ...narrow(unit, isOfMemory)])
    await unitTests(one, { env: envOf(one), reporter: './src/tools/scripts/unit-progress-reporter.mjs' });
  if (browser.length > 0) await ensureEngines();
  for (const one of browser)
    await browserTests(one, {
      env: envOf(one),
      reporter: './src/tools/scripts/browser-progress-reporter.mjs',
    });
}

const before = readStates();
if (words.includes('--list')) {
  for (const { file, state, seconds } of before.toSorted((a, b) => b.seconds - a.seconds))
    console.log(`${String(seconds).padStart(6)} s  ${state.padEnd(8)}  ${file}`);
  summarise(before);
} else {
  let open = summarise(before);
  if (open.length > 0) {
    await run(open);
    open = summarise(readStates());
  }
  for (const file of open) console.log(`Not passed: ${file}`);
  close();
  if (open.length > 0) process.exitCode = 1;
}
