/** `npm run lab:check <id>`: lists what a lab still lacks. The rules are those of the tests, which it runs. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Failure } from './failure.mjs';
import { LABS, missingFiles, readId } from './lab-files.mjs';
import { formatTasks, listTasks } from './lab-tasks.mjs';
import { prepare } from './prepare.mjs';

/** No test can open a lab without these. */
const ESSENTIAL_FILES = ['card.ts', 'keywords.ts', 'lab.ts'];

prepare();
const id = readId('lab:check', process.argv.slice(2));
if (!existsSync(join(LABS, id)) || ['outages', 'testing'].includes(id))
  throw new Failure(`There is no lab "${id}" in src/labs: "npm run lab:new <id>" creates one.`);
const { runQuietly } = await import('./checks.mjs');
const { testsOfLab } = await import('./reach.mjs');

const missing = missingFiles(id);
const { own, shared } = testsOfLab(id);
const env = { FAULTLINE_LABS: id };
/** @type {import('./failure-reporter.mjs').TestReport[]} */
const reports = [];
let canRun = !missing.some((name) => ESSENTIAL_FILES.includes(name));

if (canRun && own.length > 0) {
  console.log(`Running the tests in src/labs/${id}…`);
  reports.push(await runQuietly(own, [], env));
  // A lab that does not load would fail every other test with the same error.
  canRun = reports[0].passed > 0;
}
if (canRun) {
  console.log('Running the tests over all labs…');
  // These files also test other things. A test over all labs has the id or the word "lab" in its name.
  reports.push(await runQuietly(shared, ['--testNamePattern', `^(?!.*@long).*\\b(${id}|labs?)\\b`], env));
}

const failures = reports.flatMap((report) => report.failures);
const tasks = listTasks(id, missing, failures);
if (tasks.length > 0) {
  console.log(`\nTo do for ${id}:\n${formatTasks(tasks)}`);
  if (!canRun) console.log('\nThe other tests run once the lab loads.');
  process.exitCode = 1;
} else {
  const passed = reports.reduce((sum, report) => sum + report.passed, 0);
  console.log(`\n${id} is complete: ${passed} tests passed.`);
  console.log('"npm run test:changed" adds types, lint and the browser tests.');
}
