/**
 * `npm run test:changed -- [commit] [--list]`: a selection of checks for the changes since a commit. Without a commit it
 * takes what is not committed. `--list` only names the tests.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { prepare } from './prepare.mjs';

prepare();
const { root } = await import('./build.mjs');
const { browserTests, build, close, format, lint, types, unitTests } = await import('./checks.mjs');
const { ensureEngines } = await import('./engines.mjs');
const { selectFor } = await import('./selection.mjs');

const words = process.argv.slice(2);
const [commit = 'HEAD', ...more] = words.filter((word) => word !== '--list');

/** @param {string[]} command */
function namesOf(...command) {
  const { status, stdout } = spawnSync('git', command, { cwd: root, encoding: 'utf8' });
  if (status === 0 && more.length === 0 && !commit.startsWith('-')) return stdout.split('\0').filter(Boolean);
  console.error(
    `test:changed needs a git checkout and takes one commit and --list, not "${words.join(' ')}".`,
  );
  process.exit(2);
}

const changed = [
  ...namesOf('diff', '--name-only', '--no-renames', '-z', '--end-of-options', commit, '--'),
  ...namesOf('ls-files', '--others', '--exclude-standard', '-z'),
];
const { unit, whole, byTitle, labs } = selectFor(changed);
const browser = [...whole.files, ...byTitle.files];
const which = labs === null ? 'all' : labs.join(', ') || 'none';
const tests = `${unit.files.length} unit, ${browser.length} browser (${byTitle.files.length} of them in part)`;
console.log(`Changed files: ${changed.length}. Test files: ${tests}. Labs: ${which}.`);
console.log('This is a selection: CI runs the rest, except for the slow and long tests.');

if (words.includes('--list')) for (const file of [...unit.files, ...browser]) console.log(file);
else if (changed.length > 0) {
  const there = changed.filter((file) => existsSync(join(root, file)));
  const code = there.filter((file) => /\.(tsx?|m?js)$/.test(file));
  const env = /** @type {Record<string, string>} */ (labs === null ? {} : { FAULTLINE_LABS: labs.join() });
  if (code.length > 0) await types().then(() => lint(code));
  if (there.length > 0) await format(there);
  await Promise.all([browser.length > 0 && build(), unit.files.length > 0 && unitTests(unit, { env })]);
  if (browser.some((file) => file.startsWith('e2e/engines/'))) await ensureEngines();
  for (const one of [whole, byTitle]) if (one.files.length > 0) await browserTests(one, { env });
  close();
}
