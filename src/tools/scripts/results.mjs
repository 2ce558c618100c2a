/**
 * The results of the slow and long tests, by file. They are kept outside the project, with a hash of each of its files,
 * and hold until a change can reach their test. So all checkouts on a machine share them.
 */
import { createHash } from 'node:crypto';
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { Failure, root } from './failure.mjs';
import { filesBelow } from './files.mjs';

/**
 * @typedef {object} Result
 * @property {string} suite the tier, and the labs that the run was limited to
 * @property {string} tree the id of the project's content
 * @property {string} file
 * @property {number} seconds the time of its tests, added up
 * @property {string[]} failures empty if it passed
 */

/** @typedef {Record<string, string>} Tree the hash of each file */

/** Packing writes this file, also during a test. */
const GENERATED = 'SKILL.md';

export const resultsFolder = () =>
  join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'faultline', 'test-results');

/** @param {string | Buffer} content */
const hashOf = (content) => createHash('sha256').update(content).digest('hex').slice(0, 16);

/** @returns {Tree} */
export function presentTree() {
  const top = readdirSync(root).filter((name) => /\.(json|ts|js|html|md)$/.test(name) && name !== GENERATED);
  const files = [...top, ...['src', 'e2e', 'public', 'docs', '.github'].flatMap(filesBelow)].sort();
  return Object.fromEntries(files.map((file) => [file, hashOf(readFileSync(join(root, file)))]));
}

/** @param {Tree} tree @returns {string} its id @throws Failure */
export function saveTree(tree) {
  const text = JSON.stringify(tree);
  try {
    mkdirSync(resultsFolder(), { recursive: true });
    writeFileSync(join(resultsFolder(), `${hashOf(text)}.json`), text);
  } catch {
    throw new Failure(
      `Cannot keep results in "${resultsFolder()}": set XDG_CACHE_HOME to a folder of your own.`,
    );
  }
  return hashOf(text);
}

/** @param {Result} result */
export function saveResult(result) {
  // A run that is killed may leave half a line, so each result begins a new one.
  appendFileSync(join(resultsFolder(), 'results.jsonl'), `\n${JSON.stringify(result)}`);
}

/** @param {string} name @returns {unknown[]} the values on those lines of the file that are whole */
function readLines(name) {
  const path = join(resultsFolder(), name);
  return (existsSync(path) ? readFileSync(path, 'utf8') : '').split('\n').flatMap((line) => {
    try {
      return [/** @type {unknown} */ (JSON.parse(line))];
    } catch {
      return [];
    }
  });
}

/**
 * The latest result of each file.
 * @param {string} suite
 * @param {Tree} present
 * @param {(changed: string[]) => string[]} reach the tests that changes can reach
 * @returns {Map<string, Result & { isOutdated: boolean }>}
 */
export function latestResults(suite, present, reach) {
  const all = /** @type {Result[]} */ (readLines('results.jsonl')).filter((one) => one.suite === suite);
  const latest = [...new Map(all.map((result) => [result.file, result])).values()];
  /** @param {string} id @returns {string[] | null} null if that tree is unknown */
  const reachedSince = (id) => {
    const then = /** @type {Tree[]} */ (readLines(`${id}.json`)).at(0);
    if (!then) return null;
    const changed = Object.keys({ ...then, ...present }).filter((file) => then[file] !== present[file]);
    return changed.length > 0 ? reach(changed) : [];
  };
  const reached = new Map([...new Set(latest.map(({ tree }) => tree))].map((id) => [id, reachedSince(id)]));
  return new Map(
    latest.map((one) => [
      one.file,
      { ...one, isOutdated: reached.get(one.tree)?.includes(one.file) ?? true },
    ]),
  );
}
