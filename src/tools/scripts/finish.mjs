/** Finishes a build whose stories were put off, while its page is already served. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { dirname, join } from 'node:path';
import { buildProblem, intoOwnFolder, renameWhenFree, root, VITE } from './build.mjs';
import { Failure } from './failure.mjs';

/** The file that marks such a build. */
export const UNFINISHED = 'unfinished.txt';

const DIST = join(root, 'dist');

export const isUnfinished = () => existsSync(join(DIST, UNFINISHED));

/**
 * Copies the files that differ. Each appears whole, and a page after its pictures.
 * @param {string} folder
 */
function takeOver(folder) {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(join(folder, name)).isFile())
    .sort((a, b) => Number(a.endsWith('.html')) - Number(b.endsWith('.html')));
  for (const name of names) {
    const [content, path] = [readFileSync(join(folder, name)), join(DIST, name)];
    if (existsSync(path) && content.equals(readFileSync(path))) continue;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(`${path}.${process.pid}`, content);
    renameWhenFree(`${path}.${process.pid}`, path);
  }
  rmSync(join(DIST, UNFINISHED), { force: true });
}

/**
 * Builds into another folder, because a build first empties its own.
 * @throws Failure
 */
export async function finishBuild() {
  const folder = join(root, 'node_modules', '.cache', 'faultline', `page-${process.pid}`);
  const words = ['build', '--logLevel', 'error', ...intoOwnFolder(folder)];
  const child = spawn(process.execPath, [VITE, ...words], { cwd: root, stdio: ['ignore', 'ignore', 'pipe'] });
  let said = '';
  child.stderr.on('data', (chunk) => (said += String(chunk)));
  // Ctrl+C reaches the child by itself, and this signal does not.
  const stop = () => {
    child.kill();
    process.kill(process.pid, 'SIGTERM');
  };
  process.once('SIGTERM', stop);
  try {
    // The playground in the browser comes first.
    if (child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW);
  } catch {
    // The build also works at its usual priority.
  }
  try {
    const [status] = await once(child, 'close');
    if (status !== 0) throw new Failure(buildProblem(said));
    takeOver(folder);
  } finally {
    process.off('SIGTERM', stop);
    rmSync(folder, { recursive: true, force: true });
  }
}
