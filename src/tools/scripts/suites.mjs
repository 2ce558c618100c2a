/** Which tests `npm test` has. Every other one belongs to `npm run test:full`, unless it is tagged as slow. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './build.mjs';

/** The tag of browser tests in `npm test`. */
export const MAIN_JOURNEY = '@main';

/** Leaves out the unit tests that are tagged as slow. */
export const NOT_SLOW = '--tagsFilter=!slow';
export const ONLY_SLOW = '--tagsFilter=slow';
/** The tag of slow browser tests. */
export const SLOW_JOURNEY = '@slow';

const QUICK = /^src\/(kernel|patterns|scenario|cli|library)\/|^src\/labs\/(golden|released)\.test/;
/** Statistics over many samples, searches through all states, commands with many threads, and the package. */
const NOT_QUICK =
  /\/(truths|hit-ratios|load|random|distributions|elections|states|memory|package)\.test|cli\/(exercises|links|search|skill|sweep)\.test/;

/** @param {string} file */
export function isQuick(file) {
  return QUICK.test(file) && !NOT_QUICK.test(file);
}

/**
 * The files below a folder, as paths from the root of the project.
 * @param {string} folder
 */
export function filesBelow(folder) {
  const names = readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' });
  return names.map((name) => `${folder}/${name.replaceAll('\\', '/')}`).filter((path) => /\.\w+$/.test(path));
}

export function unitFiles() {
  return filesBelow('src').filter((file) => /\.test\.tsx?$/.test(file));
}
