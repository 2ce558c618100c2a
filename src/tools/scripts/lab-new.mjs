/** `npm run lab:new <id>`: creates a small working lab from the template, with its golden runs. */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Failure, reasonIn, root } from './failure.mjs';
import { LABS, newIdProblem, readId, renderTemplate } from './lab-files.mjs';
import { REFERENCE_TEST } from './lab-tasks.mjs';
import { prepare } from './prepare.mjs';

prepare();
const id = readId('lab:new', process.argv.slice(2));
const problem = newIdProblem(id);
if (problem !== null) throw new Failure(problem);
const { runQuietly } = await import('./checks.mjs');

const folder = join(LABS, id);
const reference = join(root, 'docs', 'reference');
const pagesBefore = new Map(
  readdirSync(reference).map((name) => [name, readFileSync(join(reference, name))]),
);

// Vitest must have ended before the cleanup, or it could write into the folder again.
let isInterrupted = false;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => (isInterrupted = true));

/** The tests that compare the golden runs and the reference also write them. */
async function generateFiles() {
  const env = { FAULTLINE_LABS: id, UPDATE_GOLDEN: '1' };
  const { failures } = await runQuietly(['src/labs/golden.test.ts', REFERENCE_TEST], ['--update'], env);
  if (isInterrupted) throw new Failure('The command was interrupted, so no lab was created.');
  if (failures.length === 0) return;
  const [{ message, place }] = failures;
  throw new Failure(`No lab was created, because ${place} failed (${reasonIn(message)}).`);
}

mkdirSync(folder);
try {
  for (const [name, text] of renderTemplate(id)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  console.log('Recording the golden runs, and updating docs/reference…');
  await generateFiles();
} catch (error) {
  rmSync(folder, { recursive: true, force: true });
  for (const [name, page] of pagesBefore) writeFileSync(join(reference, name), page);
  throw error;
}

console.log(`Created src/labs/${id}. Start with its lab.ts; docs/internals/adding-a-lab.md explains each file.
  See it:    npm run dev, and open #/${id}
  Check it:  npm run lab:check ${id}`);
