/** What a command says when it cannot go on: one sentence with the cure, and no stack trace. */
import { accessSync, constants, existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';

export const root = join(dirname(fileURLToPath(import.meta.url)), '../../..');

/** An error whose message is such a sentence. */
export class Failure extends Error {}

/** @param {string} path */
const notWritable = (path) =>
  `You may not write to "${path}": make it yours, or copy the project to a folder of your own.`;

/** @throws Failure when a build could not write its files, as after a start with `sudo` */
export function checkWritable() {
  const folders = ['', 'dist', 'node_modules', 'node_modules/.cache', 'node_modules/.cache/faultline'];
  for (const path of folders.map((one) => join(root, one)).filter(existsSync)) {
    try {
      accessSync(path, constants.W_OK);
    } catch {
      throw new Failure(notWritable(path));
    }
  }
}

/**
 * The sentence for a full disk or a forbidden file in what a program has printed, or null.
 * @param {string} said
 */
export function diskProblem(said) {
  if (/ENOSPC|EDQUOT|No space left on device/i.test(said))
    return 'The disk is full: make room, and try again.';
  const path = /\b(?:EACCES|EPERM|EROFS|EBUSY): [^'\n]*'(.+?)'(?: ->|$)/m.exec(said)?.[1];
  return path === undefined
    ? null
    : `"${path}" is locked, or belongs to another user: close the program that uses it, or make it yours.`;
}

/** Lines that announce an error, draw its place or are part of its stack. */
const NO_REASON =
  /^\s*(at |$)|error during build|failed with \d+ error|Build failed in|^failed to load config|^\[plugin \S+\]$/;

/**
 * The first line of an error that says something, with the place in the code if it has one.
 * @param {string} said
 */
export function reasonIn(said) {
  const lines = stripVTControlCharacters(said).split(/\r?\n/);
  const thrown = lines.findIndex((line) => /^\s*\w*Error\b/.test(line));
  const first = lines.slice(Math.max(0, thrown)).find((line) => !NO_REASON.test(line)) ?? 'no reason given';
  const place = /─\[ ?(.+?:\d+):\d+ ?\]/.exec(lines.join('\n'))?.[1];
  const reason = first.replace(/^\s*(\w*Error: )?(\[\S+\] )?|[.:\s]+$/g, '');
  return place === undefined || reason.includes(place.replace(/:\d+$/, ''))
    ? reason
    : `${reason} in ${place}`;
}

/** From now on an error that nothing catches ends the process with one sentence. */
export function failInOneSentence() {
  process.on('uncaughtException', (error) => {
    const said = error instanceof Error ? error.message : String(error);
    const other = `Faultline stopped (${reasonIn(said)}): mend that, or delete the folder node_modules and try again.`;
    console.error(error instanceof Failure ? said : (diskProblem(said) ?? other));
    process.exit(1);
  });
}
