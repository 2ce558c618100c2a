/** `--shard 2/3` runs the second of three parts of the tests, for several machines. */
import { Failure } from './failure.mjs';

/**
 * @param {string[]} words the arguments of a test command
 * @param {string} [takenByNpm] the value of a `--shard` that npm has read as its own option, because `--` was missing
 * @returns {string | null} such as `2/3`, or null for all tests
 * @throws Failure
 */
export function readShard(words, takenByNpm) {
  const option = takenByNpm === 'true' ? '--shard' : `--shard=${takenByNpm}`;
  const typed = (takenByNpm === undefined ? words : [option, ...words]).join(' ');
  if (typed === '') return null;
  const match = /^--shard[ =](([1-9]\d?)\/([1-9]\d?))$/.exec(typed);
  if (match !== null && Number(match[2]) <= Number(match[3])) return match[1];
  throw new Failure(
    `This command takes --list, paths that begin with src or e2e, and --shard with one of at most 99 parts, such as --shard 2/3, not "${typed}".`,
  );
}
