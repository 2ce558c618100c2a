/** `merge`: joins the lines of the shards of a sweep into the output that one machine would have printed. */
import { fstatSync, openSync, readSync } from 'node:fs';
import { UsageError } from '../library/usage-error';
import { ShardMerger, parseShardLine, untaggedLine } from '../run/sweep/shards';
import { readJson } from '../patterns/reading/json';
import { readText } from '../patterns/reading/text';

/** The place of a line: its open file, and the position of its first byte. */
interface Place {
  name: string;
  file: LineFile;
  at: number;
  bytes: number;
}

/** The encoding of a file. Windows saves the output of programs in UTF-16. */
interface LineFile {
  file: number;
  /** The end of a line, and the byte-order mark, which a line needs to be read alone. */
  end: Buffer;
  mark: Buffer;
}

const CHUNK_BYTES = 1 << 20;
/** Far above the line of any run. A file without line ends is refused here, and not read to its end. */
const LONGEST_LINE_MIB = 16;
const WIDE: readonly Omit<LineFile, 'file'>[] = [
  { mark: Buffer.from([0xff, 0xfe]), end: Buffer.from([10, 0]) },
  { mark: Buffer.from([0xfe, 0xff]), end: Buffer.from([0, 10]) },
];
const PLAIN: Omit<LineFile, 'file'> = { mark: Buffer.alloc(0), end: Buffer.from([10]) };

/** Reads all files twice: once to check the lines and once to print them. So they need not fit into memory. */
export function mergeFiles(paths: readonly string[]): void {
  const joining = new ShardMerger<Place>();
  for (const path of paths) {
    for (const { text, place } of linesOf(path)) {
      const line = parseShardLine(text);
      const problem = (line ? null : jsonProblem(text, place)) ?? joining.record(line, place);
      if (problem !== null) throw new UsageError(problem);
    }
  }
  const problem = joining.missingRunsError();
  if (problem !== null) throw new UsageError(problem);
  for (const place of joining.locations()) {
    const line = parseShardLine(read(place));
    if (!line) throw new UsageError(`A line was changed while it was read: ${place.name}.`);
    process.stdout.write(`${untaggedLine(line)}\n`);
  }
}

/** The reason why a line is not JSON, such as a missing end; null when it is JSON. */
function jsonProblem(text: string, { name }: Place): string | null {
  const read = readJson(text);
  return read.ok ? null : `A line is not JSON: ${name} (${read.problem.replaceAll('line 1, ', '')}).`;
}

/** The lines of a file that are not empty. */
function* linesOf(path: string): Generator<{ text: string; place: Place }> {
  const file = open(path);
  let number = 0;
  let at = 0;
  let rest = Buffer.alloc(0);
  const lineUpTo = (end: number): { text: string; place: Place } => {
    const place = { name: `line ${++number} of ${path}`, file, at, bytes: end };
    return { text: textOf(file, rest.subarray(0, end)), place };
  };
  for (;;) {
    const chunk = Buffer.alloc(CHUNK_BYTES);
    const got = readSync(file.file, chunk, 0, CHUNK_BYTES, at + rest.length);
    rest = Buffer.concat([rest, chunk.subarray(0, got)]);
    for (let end = endIn(file, rest); end >= 0; end = endIn(file, rest)) {
      const line = lineUpTo(end);
      if (line.text !== '') yield line;
      at += end + file.end.length;
      rest = rest.subarray(end + file.end.length);
    }
    if (rest.length > LONGEST_LINE_MIB * CHUNK_BYTES) {
      throw new UsageError(
        `Line ${number + 1} of ${path} is longer than ${LONGEST_LINE_MIB} MiB: merge needs the lines of sweep --json.`,
      );
    }
    if (got > 0) continue;
    const last = lineUpTo(rest.length);
    if (last.text !== '') yield last;
    return;
  }
}

/** The position of the end of the first line; −1 when there is none yet. */
function endIn({ end }: LineFile, bytes: Buffer): number {
  let at = bytes.indexOf(end);
  // In UTF-16, the bytes of two neighbouring characters together can look like a line end.
  while (at >= 0 && at % end.length > 0) at = bytes.indexOf(end, at + 1);
  return at;
}

/** A line without the white space around it. */
function textOf({ mark }: LineFile, line: Buffer): string {
  const hasMark = line.subarray(0, mark.length).equals(mark);
  const read = readText(hasMark ? line : Buffer.concat([mark, line]));
  return read.ok ? read.value.text.trim() : read.problem;
}

function open(path: string): LineFile {
  try {
    const file = openSync(path, 'r');
    const start = Buffer.alloc(2);
    readSync(file, start, 0, start.length, 0);
    // A pipe or another source that is not a file cannot be read a second time.
    if (fstatSync(file).isFile()) return { file, ...(WIDE.find(({ mark }) => mark.equals(start)) ?? PLAIN) };
  } catch {
    // The sentence is the same.
  }
  throw new UsageError(`The file ${path} cannot be read.`);
}

function read({ file, at, bytes }: Place): string {
  const buffer = Buffer.alloc(bytes);
  readSync(file.file, buffer, 0, bytes, at);
  return textOf(file, buffer);
}
