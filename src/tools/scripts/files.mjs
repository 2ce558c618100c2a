/** Lists the files of the project. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './failure.mjs';

/**
 * The files below a folder, as paths from the root of the project.
 * @param {string} folder
 */
export function filesBelow(folder) {
  const names = readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' });
  return names.map((name) => `${folder}/${name.replaceAll('\\', '/')}`).filter((path) => /\.\w+$/.test(path));
}

/** @param {string} file */
export const isTest = (file) => /\.(test|spec)\.tsx?$/.test(file);
/** @param {string} test */
export const isBrowserTest = (test) => test.startsWith('e2e/');
/** @param {string} test */
export const isUnitTest = (test) => !isBrowserTest(test);

export function testFiles() {
  return [...filesBelow('src'), ...filesBelow('e2e')].filter(isTest);
}
