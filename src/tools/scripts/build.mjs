/** Bundles for Node. Vite builds them into the cache folder, and again when a source file is newer. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { checkWritable, diskProblem, Failure, reasonIn, root } from './failure.mjs';

export { root };

export const VITE = join(root, 'node_modules', 'vite', 'bin', 'vite.js');

/** On Windows a virus scanner can lock new files for a moment. */
const LOCKED = { codes: ['EPERM', 'EACCES', 'EBUSY'], tries: 50, waitMs: 100 };

/**
 * Time of a file, or of the newest one below a folder, in milliseconds.
 * @param {string} path
 * @returns {number}
 */
export function newestMs(path) {
  const stats = statSync(path);
  // A folder has a new time when a file was removed from it.
  const inside = stats.isDirectory() ? readdirSync(path).map((name) => newestMs(join(path, name))) : [];
  return Math.max(stats.mtimeMs, ...inside);
}

/**
 * Why a build has failed, with the cure.
 * @param {string} said what Vite has printed
 */
export function buildProblem(said) {
  if (said.trim() === '' || /out of memory/i.test(said))
    return 'The build was stopped, most likely for lack of memory: close other programs, and try again.';
  return (
    diskProblem(said) ??
    `The build failed (${reasonIn(said)}): mend that, or if you have changed no file, delete the folder node_modules and try again.`
  );
}

/**
 * The options of a build into a folder that no other process writes. Vite would otherwise refuse a second build.
 * @param {string} folder
 */
export const intoOwnFolder = (folder) => ['--outDir', folder, '--emptyOutDir', '--bypass-lock'];

/**
 * Builds the page, or what the words name.
 * @param {string[]} words options of `vite build`
 * @throws Failure
 */
export function viteBuild(...words) {
  checkWritable();
  const { status, stderr } = spawnSync(process.execPath, [VITE, 'build', '--logLevel', 'error', ...words], {
    cwd: root,
    stdio: ['ignore', 'ignore', 'pipe'],
    encoding: 'utf8',
  });
  if (status !== 0) throw new Failure(buildProblem(stderr ?? ''));
}

/**
 * Renames a new file or folder, and waits while it is locked.
 * @param {string} from
 * @param {string} to
 * @param {() => boolean} isDone tells whether another process was faster with the same content
 */
export function renameWhenFree(from, to, isDone = () => false) {
  for (let tried = 1; !isDone(); tried++) {
    try {
      renameSync(from, to);
      return;
    } catch (error) {
      if (isDone()) return;
      const { code = '' } = /** @type {NodeJS.ErrnoException} */ (error);
      if (tried === LOCKED.tries || !LOCKED.codes.includes(code)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, LOCKED.waitMs);
    }
  }
}

/** @param {string} folder */
function tidyAway(folder) {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch {
    // A locked folder that nothing needs may stay.
  }
}

/**
 * The path of an up-to-date bundle of a module for Node. Several processes may need it at the same time, such as the
 * shards of a sweep. Each builds its own copy, and the folder appears completely or not at all.
 * @param {string} entry path below `src`, without its ending
 * @param {'node' | 'twins'} mode with `twins` the shown functions get theirs
 * @returns {string}
 */
export function nodeBundle(entry, mode = 'node') {
  const cache = join(root, 'node_modules', '.cache', 'faultline');
  const name = entry.replaceAll('/', '-') + (mode === 'node' ? '' : `-${mode}`);
  const folder = join(cache, `${name}@${Math.round(newestMs(join(root, 'src')))}`);
  if (!existsSync(folder)) {
    const own = join(cache, `${name}-${process.pid}`);
    viteBuild('--ssr', `src/${entry}.ts`, ...intoOwnFolder(own), '--mode', mode);
    const old = readdirSync(cache)
      .filter((other) => other.startsWith(`${name}@`))
      .map((other) => join(cache, other));
    renameWhenFree(own, folder, () => existsSync(folder));
    for (const other of [own, ...old]) if (other !== folder) tidyAway(other);
  }
  return join(folder, 'main.js');
}
