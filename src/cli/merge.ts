/** `merge`: joins the lines of the shards of a sweep into the output that one machine would have printed. */
import { fstatSync, openSync, readSync } from 'node:fs';
import { UsageError } from '../library/usage-error';
import { ShardMerger, parseShardLine, untaggedLine } from '../run/sweep/shards';
import { readJson } from '../patterns/reading/json';
import { createTextReader } from '../patterns/reading/text';

interface Line {
  /** From 1. */
  number: number;
  text: string;
}

/** Where a line is: in words, and for reading it again. */
interface Place {
  name: string;
  number: number;
  readLine: (number: number) => string;
}

const CHUNK_BYTES = 1 << 16;
/** Far above the line of any run. A file without line ends is refused here, and not read to its end. */
const LONGEST_LINE_MIB = 16;

/** Reads all files twice: once to check the lines and once to print them. So they need not fit into memory. */
export function mergeFiles(paths: readonly string[]): void {
  const joining = new ShardMerger<Place>();
  for (const path of paths) {
    const file = open(path);
    const readLine = createLineReader(linesOf(file, path));
    for (const { number, text } of linesOf(file, path)) {
      const place = { name: `line ${number} of ${path}`, number, readLine };
      const line = parseShardLine(text);
      const problem = (line ? null : jsonProblem(text, place)) ?? joining.record(line, place);
      if (problem !== null) throw new UsageError(problem);
    }
  }
  const problem = joining.missingRunsError();
  if (problem !== null) throw new UsageError(problem);
  for (const { name, number, readLine } of joining.locations()) {
    const line = parseShardLine(readLine(number));
    if (!line) throw new UsageError(`A line was changed while it was read: ${name}.`);
    process.stdout.write(`${untaggedLine(line)}\n`);
  }
}

/** The reason why a line is not JSON, such as a missing end; null when it is JSON, or not meant as JSON. */
function jsonProblem(text: string, { name }: Place): string | null {
  if (!text.startsWith('{')) return null;
  const read = readJson(text);
  return read.ok ? null : `A line is not JSON: ${name} (${read.problem.replaceAll('line 1, ', '')}).`;
}

/** The lines of a file that are not empty, without the white space around them. */
function* linesOf(file: number, path: string): Generator<Line, void> {
  const decode = createTextReader();
  const chunk = new Uint8Array(CHUNK_BYTES);
  let position = 0;
  let number = 0;
  let rest = '';
  let length: number;
  do {
    length = readSync(file, chunk, { position });
    position += length;
    const read = decode(chunk.subarray(0, length), { stream: length > 0 });
    if (!read.ok) throw new UsageError(`${path} was not merged: ${read.problem}.`);
    const lines = read.value.split('\n');
    lines[0] = rest + lines[0];
    rest = length > 0 ? (lines.pop() ?? '') : '';
    for (const line of lines) {
      number++;
      if (line.trim() !== '') yield { number, text: line.trim() };
    }
    if (rest.length > LONGEST_LINE_MIB << 20) {
      throw new UsageError(
        `Line ${number + 1} of ${path} is longer than ${LONGEST_LINE_MIB} MiB: merge needs the lines of sweep --json.`,
      );
    }
  } while (length > 0);
}

/** Gives each line once, by its number. A shard prints its runs in order, so lines seldom wait in memory. */
function createLineReader(lines: Generator<Line, void>): Place['readLine'] {
  const waiting = new Map<number, string>();
  return (number) => {
    while (!waiting.has(number)) {
      const next = lines.next();
      if (next.done === true) break;
      waiting.set(next.value.number, next.value.text);
    }
    const text = waiting.get(number) ?? '';
    waiting.delete(number);
    return text;
  };
}

function open(path: string): number {
  try {
    const file = openSync(path, 'r');
    // A pipe or another source that is not a file cannot be read a second time.
    if (fstatSync(file).isFile()) return file;
  } catch {
    // The sentence is the same.
  }
  throw new UsageError(`The file ${path} cannot be read.`);
}
