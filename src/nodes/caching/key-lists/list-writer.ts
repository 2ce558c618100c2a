/** Numbers the keys of a list in the order of their first read, and notes the lines without a key. */
import { createStreams, nextUniform, streamOffset } from '../../../kernel/index';

/** Reads beyond this number are left out. */
export const MOST_READS = 1_000_000;
/** The greatest length of a key, as in Memcached. */
const LONGEST = 250;
/** The number of lines that are named for each kind of problem. */
const LINES_NAMED = 5;

const LONG = `longer than ${LONGEST} characters`;
const CONTROL = 'not text: it holds characters that cannot be shown';
/** The reasons why a line is not a key, for one line and for several. */
const REASONS = {
  header: ['the header and was left out', 'the header and were left out'],
  comment: ['a comment and was left out', 'comments and were left out'],
  mark: ['a mark (*) and was left out', 'marks (*) and were left out'],
  total: ['a total and was left out', 'totals and were left out'],
  keyless: ['without a key and was left out', 'without a key and were left out'],
  empty: ['empty', 'empty'],
  long: [LONG, LONG],
  control: [CONTROL, CONTROL],
} as const;
export type Reason = keyof typeof REASONS;

export class ListWriter {
  private readonly names: string[] = [];
  private readonly numbers = new Map<string, number>();
  private readonly left = new Map<Reason, number[]>();
  private readonly notes: string[];
  private reads = new Int32Array(1024);
  private count = 0;
  private readonly runs: { key: number; times: number }[] = [];
  /** The number of reads that were left out because the list was too long. */
  beyond = 0;

  constructor(notes: readonly string[] = []) {
    this.notes = [...notes];
  }

  get isFull(): boolean {
    return this.count === MOST_READS;
  }

  leaveOut(reason: Reason, line: number): void {
    const lines = this.left.get(reason);
    if (lines) lines.push(line);
    else this.left.set(reason, [line]);
  }

  take(text: string, line: number): void {
    const key = this.numberOf(text, line);
    if (key === null) return;
    if (this.isFull) {
      this.beyond++;
      return;
    }
    if (this.count === this.reads.length) {
      const larger = new Int32Array(Math.min(MOST_READS, 2 * this.count));
      larger.set(this.reads);
      this.reads = larger;
    }
    this.reads[this.count++] = key;
  }

  /**
   * Notes the number of times that a key was read. The reads follow one another, unless the original order is lost.
   */
  takeCounted(text: string, line: number, times: number): void {
    const key = this.numberOf(text, line);
    if (key !== null) this.runs.push({ key, times });
  }

  /** The number of a key; null when the text is not a key. */
  private numberOf(text: string, line: number): number | null {
    const isAscii = !/[^ -~]/.test(text);
    const key = isAscii ? text : plain(text);
    const reason = badness(key, isAscii);
    if (reason !== null) {
      this.leaveOut(reason, line);
      return null;
    }
    let number = this.numbers.get(key);
    if (number === undefined) {
      number = this.names.length;
      this.names.push(key);
      this.numbers.set(key, number);
    }
    return number;
  }

  /**
   * Turns counted lines into reads. A list that names each key only once was sorted before it was counted, so the
   * order of its reads is lost. These reads are shuffled at random, in the same way each time.
   */
  private spreadRuns(): void {
    const { runs } = this;
    const total = runs.reduce((sum, { times }) => sum + times, 0);
    const isSorted = runs.length === this.names.length && total > runs.length;
    // When there are too many reads, each key keeps its share of them.
    const share = isSorted ? Math.min(1, MOST_READS / total) : 1;
    this.reads = new Int32Array(Math.min(MOST_READS, total));
    this.beyond = total - this.reads.length;
    let sum = 0;
    for (const { key, times } of runs) {
      sum += times;
      const to = Math.min(this.reads.length, Math.round(sum * share));
      this.reads.fill(key, this.count, to);
      this.count = to;
    }
    if (!isSorted) return;
    mix(this.reads);
    this.notes.push(
      'The list says how often each key was read, and not when: the order of the reads is random.',
    );
  }

  read(): { names: readonly string[]; reads: Int32Array; problems: string[] } {
    if (this.runs.length > 0) this.spreadRuns();
    const problems = Object.entries(REASONS).flatMap(([reason, says]) => {
      const lines = this.left.get(reason as Reason);
      return lines ? [sayLines(lines, says)] : [];
    });
    const [most, beyond] = [MOST_READS, this.beyond].map((count) => count.toLocaleString('en'));
    if (this.count === 1) problems.push('The list has only one read: put spaces or commas between the keys.');
    if (this.beyond > 0)
      problems.push(`Only the first ${most} keys are compared: ${beyond} more are left out.`);
    return {
      names: this.names,
      reads: this.reads.slice(0, this.count),
      problems: [...problems, ...this.notes],
    };
  }
}

function mix(reads: Int32Array): void {
  const streams = createStreams();
  const offset = streamOffset(streams, 1, 'counted');
  for (let i = reads.length - 1; i > 0; i--) {
    const other = Math.floor(nextUniform(streams.words, offset) * (i + 1));
    [reads[i], reads[other]] = [reads[other], reads[i]];
  }
}

/**
 * A key in its normal form: each accented letter is one character, invisible characters are removed, and all spaces
 * are plain.
 */
function plain(text: string): string {
  return text
    .normalize('NFC')
    .replace(/[\u00AD\u200B\u200E\u200F\u2060\uFEFF]|\0+$/g, '')
    .replace(/\s+/g, ' ')
    .trim();
}

function badness(key: string, isAscii: boolean): Reason | null {
  if (key === '') return 'empty';
  if (key.length > LONGEST) return 'long';
  return !isAscii && /\p{Cc}|\uFFFD/u.test(key) ? 'control' : null;
}

/** `Lines 3, 17 and 204 more are empty.` */
function sayLines(lines: readonly number[], [one, many]: readonly [string, string]): string {
  const named = lines.slice(0, LINES_NAMED).map(String);
  const more = lines.length - named.length;
  if (more > 0) named.push(`${more.toLocaleString('en')} more`);
  const last = named.pop() ?? '';
  const list = named.length > 0 ? `${named.join(', ')} and ${last}` : last;
  return lines.length === 1 ? `Line ${list} is ${one}.` : `Lines ${list} are ${many}.`;
}
