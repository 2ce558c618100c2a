/** The command line, also as `npm run sim`, from a bundle that is rebuilt when it is out of date. */
import { existsSync, statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { prepare } from './scripts/prepare.mjs';

/**
 * npm runs a script in the folder of the project. A file that is not found from there is looked for in the folder
 * where the command was typed.
 * @param {string} word
 * @param {string} typedIn
 */
function fromProject(word, typedIn) {
  const file = resolve(typedIn, word);
  // A word without a dot or a slash may be a command or a lab.
  if (!/[./\\]/.test(word) || file === resolve(word) || !existsSync(file) || !statSync(file).isFile())
    return word;
  if (!existsSync(word)) return relative('.', file);
  console.error(
    `${word} is read from the folder of the project; for the one here, write ${relative('.', file)}.`,
  );
  return word;
}

prepare();
const { INIT_CWD: typedIn, npm_lifecycle_event: script } = process.env;
if (script === 'sim' && typedIn !== undefined)
  process.argv = process.argv.map((word, i) => (i < 2 ? word : fromProject(word, typedIn)));
const { nodeBundle } = await import('./scripts/build.mjs');
await import(pathToFileURL(nodeBundle('cli/main')).href);
