/** The imports between the files of the project, read from their text. */
import { readFileSync, statSync } from 'node:fs';
import { join, posix, relative } from 'node:path';
import { root } from './failure.mjs';

/** Imports of values. What only types could break, the type checker finds. */
export const IMPORT =
  /^(?:import|export) (?!type )(?:[^;']*? from )?'(\.[^'?]+)|(?:import|URL)\(\s*'(\.[^'?]+)/gm;

/**
 * @param {string} file a path from the root of the project, as are the results
 * @param {string} text
 * @param {(file: string) => boolean} exists
 */
export function importsOf(file, text, exists) {
  return [...text.matchAll(IMPORT)].flatMap(([, one, other]) => {
    const path = posix.join(posix.dirname(file), one ?? other);
    return ['', '.ts', '.tsx'].map((end) => path + end).filter(exists);
  });
}

/** @type {Map<string, string[]>} */
const cache = new Map();
/** @param {string} file */
const isFile = (file) => statSync(join(root, file), { throwIfNoEntry: false })?.isFile() === true;

/**
 * Tells whether a module imports one of the targets, directly or through others.
 * @param {string} absolutePath
 * @param {string[]} targets paths from the root of the project
 */
export function dependsOn(absolutePath, targets) {
  const reached = new Set([relative(root, absolutePath).replaceAll('\\', '/')]);
  for (const file of reached) {
    if (targets.includes(file)) return true;
    const imports = cache.get(file) ?? importsOf(file, readFileSync(join(root, file), 'utf8'), isFile);
    cache.set(file, imports);
    for (const other of imports) reached.add(other);
  }
  return false;
}
