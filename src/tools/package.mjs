/**
 * Builds the content of the package: the page, the command line, the library and the skill. npm runs this before it packs.
 * With `--for-others`, as in npm's *prepare*, it only builds when npm makes the package from a git address. So an
 * installation in a checkout does not wait for it.
 */
import { execFileSync } from 'node:child_process';
import { copyFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');

/** @param {string[]} words */
function vite(...words) {
  const script = join(root, 'node_modules', 'vite', 'bin', 'vite.js');
  const common = ['--mode', 'package', '--logLevel', 'error'];
  execFileSync(process.execPath, [script, 'build', ...words, ...common], { cwd: root, stdio: 'inherit' });
}

if (!process.argv.includes('--for-others') || process.env.INIT_CWD !== process.cwd()) {
  rmSync(join(root, 'package'), { recursive: true, force: true });
  vite('--outDir', 'package/page');
  vite('--ssr', 'src/cli/main.ts', '--outDir', 'package/cli');
  vite('--ssr', 'src/library/main.ts', '--outDir', 'package/library');
  copyFileSync(join(root, 'package', 'page', 'llms.txt'), join(root, 'SKILL.md'));
}
