/** Runs the selected rows one after the other, and prints each as soon as it is measured. */
import { availableParallelism, loadavg } from 'node:os';
import { median } from './measure';
import { Stage, type Setting } from './places';
import type { PairRow, SingleRow } from './row';
import { pairRows, singleRows } from './rows';

const USAGE = `Measures how fast Faultline is, and compares it with its goals.

  npm run bench                 all rows
  npm run bench <words>         the rows whose name contains every word
  npm run bench labs            how fast the labs run, each of them

FAULTLINE_BASELINE=<folder of a built page> adds rows that compare the time for a frame with that build.

A ratio is the median of several rounds; in each, ours and the peer run one after the other, each in a fresh process.
Any other speed has its goal for a processor on which simjs has a named speed. The figure is scaled to that processor,
and the scaled figure is judged.`;

interface Cells {
  name: string;
  ours: string;
  peer: string;
  ratio: string;
  scaled: string;
  goal: string;
}

const HEADINGS: Cells = {
  name: 'case',
  ours: 'ours',
  peer: 'peer',
  ratio: 'ratio',
  scaled: 'scaled',
  goal: 'goal',
};

interface Line extends Cells {
  met: boolean;
  all?: readonly string[];
}

/**
 * Runs the benchmark.
 * @param words rows whose name contains all of them are run; all rows when there are none
 * @returns the exit code: 1 when a goal was missed or a row failed
 */
export async function bench(words: readonly string[], setting: Setting): Promise<number> {
  if (words.some((word) => word === '--help' || word === '-h')) {
    console.log(USAGE);
    return 0;
  }
  const stage = new Stage(setting);
  const wanted = ({ name }: { name: string }): boolean =>
    words.every((word) => name.toLowerCase().includes(word.toLowerCase()));
  const pairs = pairRows(stage).filter(wanted);
  const singles = singleRows(stage).filter(wanted);
  if (pairs.length + singles.length === 0) {
    const names = [...pairRows(stage), ...singleRows(stage)].map(({ name }) => `\n  ${name}`);
    console.error(`No row is called anything with “${words.join(' ')}”. The rows are:${names.join('')}`);
    return 1;
  }
  try {
    const nameWidth = Math.max(...[...pairs, ...singles].map(({ name }) => name.length));
    const lines: Line[] = [];
    printLine(HEADINGS, '', nameWidth);
    for (const row of [...pairs, ...singles]) lines.push(await runRow(stage, row, nameWidth));
    printSummary(lines);
    if (words.length > 0) printAll(lines);
    return lines.every(({ met }) => met) ? 0 : 1;
  } finally {
    await stage.close();
  }
}

/** A row that cannot be measured counts as not met. The rest still run, because all rows take an hour or more. */
async function runRow(stage: Stage, row: PairRow | SingleRow, nameWidth: number): Promise<Line> {
  try {
    const line = await ('measure' in row ? measureSingle(row) : measurePair(row));
    printLine(line, line.met ? 'ok' : 'missed', nameWidth);
    return line;
  } catch (error) {
    const line = { name: row.name, ours: '', peer: '', ratio: '', scaled: '', goal: '', met: false };
    printLine(line, 'failed', nameWidth);
    console.error(error instanceof Error ? error.message : String(error));
    await stage.closePages();
    return line;
  }
}

/** Prints the current activity to the error stream, where the next row replaces it. */
function tell(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text}`);
}

async function measurePair({ name, ours, peer, rounds, atLeast }: PairRow): Promise<Line> {
  const measured: { own: number; theirs: number }[] = [];
  for (let round = 1; round <= rounds; round++) {
    tell(`round ${round} of ${rounds}: ${name}`);
    // The two take turns, so that neither is always the first.
    const first = round % 2 === 0 ? await ours() : null;
    const theirs = await peer();
    measured.push({ own: first ?? (await ours()), theirs });
  }
  const ratio = median(measured.map(({ own, theirs }) => own / theirs));
  return {
    name,
    ours: perSecond(median(measured.map(({ own }) => own))),
    peer: perSecond(median(measured.map(({ theirs }) => theirs))),
    ratio: ratio.toFixed(2),
    scaled: '',
    goal: `≥ ${atLeast}`,
    met: ratio >= atLeast,
  };
}

function perSecond(millions: number): string {
  return `${millions.toFixed(millions < 10 ? 2 : 1)} M/s`;
}

async function measureSingle({ name, measure, goal, simjs }: SingleRow): Promise<Line> {
  tell(name);
  const { says, scaled = '', peer = '', met, all } = await measure();
  const named = simjs === undefined ? goal : `${goal} at simjs ${simjs} M/s`;
  return { name, ours: says, peer, ratio: '', scaled, goal: named, met, all };
}

/** The later rows are not known yet, so the figures have columns of a fixed width. */
function printLine(
  { name, ours, peer, ratio, scaled, goal }: Cells,
  verdict: string,
  nameWidth: number,
): void {
  const figures = [ours.padStart(24), peer.padStart(16), ratio.padStart(5), scaled.padStart(12)];
  tell('');
  console.log([name.padEnd(nameWidth), verdict.padEnd(6), ...figures, goal].join('  '));
}

function printSummary(lines: readonly Line[]): void {
  const met = lines.filter((line) => line.met).length;
  const [load] = loadavg();
  const cores = availableParallelism();
  console.log(`\n${met} of ${lines.length} goals met.`);
  if (load > cores * 1.5) {
    console.log(
      `The machine was busy with other work (load ${load.toFixed(1)} on ${cores} cores): measure again when it is quiet.`,
    );
  }
}

/** Prints all details of the rows, under the name of each. */
function printAll(lines: readonly Line[]): void {
  for (const { name, all = [] } of lines)
    if (all.length > 0) console.log(`\n${name}\n${all.map((one) => `  ${one}`).join('\n')}`);
}
