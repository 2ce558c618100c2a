/** The table of variants as text, which the dialog draws and copies. */
import type { Jobs, VariantResult, VariantRun } from '../../../../protocol/messages';
import { sampleRange, sampleStatistics } from '../../../../run/shared/sweep/statistics';
import type { Variant } from '../../../../scenario/lab/variants';
import { splitTarget } from '../../../state/run/store';
import { columnsOf, isBest, type Column } from './columns';
import { describeMethod, describeFaults } from './heading';
import { SEED_COUNT, type TablePlan } from './plan';
import { replacesTraffic, roleOf, type Input, type OpenLab } from './user-run';

/** The results so far, row after row and within a row by seed. */
export type Results = readonly (Jobs['variantRun']['result'] | undefined)[];

interface Cell {
  mean: string;
  /** With the number of seeds, if some had nothing to measure. Empty if all agree. */
  range: string;
  isBest: boolean;
}

export interface Row {
  variant: Variant;
  /** Empty until all its seeds have run. */
  cells: Cell[];
  /** The threats that it stops, in a lab that has some. */
  stops?: string;
  violated: string[];
  /** Why the row is not ranked, or has no numbers. */
  note: string;
  /** Its run with the first seed. */
  run?: VariantRun;
}

export interface Table {
  faults: string;
  method: string;
  /** The titles of all columns. */
  head: string[];
  rows: Row[];
  legend: string;
  isComplete: boolean;
}

function cellOf(column: Column, results: readonly VariantResult[]): Omit<Cell, 'isBest'> {
  const values = results.map(column.read);
  const { min, max } = sampleRange(values);
  const [low, high] = [column.format(min), column.format(max)];
  const [number = '', unit] = low.split(' ');
  const { mean, count } = sampleStatistics(values);
  const parts = [
    low !== high && `${unit === high.split(' ')[1] ? number : low}–${high}`,
    count > 0 && count < values.length && `in ${count} of ${values.length} seeds`,
  ];
  return { mean: column.format(mean), range: parts.filter(Boolean).join(' ') };
}

function violationsOf({ opened }: OpenLab, results: readonly VariantResult[]): string[] {
  return opened.invariants.flatMap(({ id, title }) => {
    const count = results.filter(({ violated }) => violated.includes(id)).length;
    if (count === 0) return [];
    return count < results.length ? `${title} (${count} of ${results.length} seeds)` : title;
  });
}

/** The threats that succeed less often with any seed than with any against the first variant. */
function stoppedThreats(
  { lesson }: OpenLab,
  results: readonly VariantResult[],
  baseline: readonly VariantResult[],
): string | undefined {
  const stopped = lesson.variants?.threats?.flatMap(({ title }, threat) => {
    const successesOf = ({ counts }: VariantResult): number => counts[threat] ?? 0;
    const worst = Math.max(...results.map(successesOf));
    if (worst >= Math.min(...baseline.map(successesOf))) return [];
    return worst === 0 ? title : `${title} (partly)`;
  });
  if (!stopped) return undefined;
  if (baseline.length === 0) return '…';
  const isAttacked = baseline.some(({ counts }) => counts.some((count) => count > 0));
  return stopped.join('; ') || (isAttacked ? 'nothing' : 'no attack to stop');
}

function targetName({ action, target }: Input): string {
  if (action === 'partition') return 'the partitioned links';
  return action === 'set'
    ? splitTarget(target)[0]
    : target.replace(/#.*/, '').replace('<->', ' ↔ ').replace('->', ' → ');
}

/** The faults that reach a variant with none of its seeds. */
function missedFaults(faults: readonly Input[], results: readonly VariantResult[]): Input[] {
  return faults.filter(({ id }) =>
    results.every(({ unused, rejected }) => unused.includes(id) || id in rejected),
  );
}

function whyNotRanked(missed: readonly Input[], { unused, rejected }: VariantResult): string {
  if (missed.length === 0) return 'Not ranked: does not keep your request rate.';
  const names = new Set(missed.filter(({ id }) => unused.includes(id)).map(targetName));
  return `Not ranked: ${names.size > 0 ? `does not use ${[...names].join(', ')}.` : (rejected[missed[0]?.id ?? ''] ?? '')}`;
}

export function tableOf(state: OpenLab, plan: TablePlan | null, all: Results): Table {
  const { title = '', list = [], threats } = state.lesson.variants ?? {};
  const faults = plan?.rows[0]?.[0]?.inputs.filter((input) => roleOf(state, input) === 'fault') ?? [];
  const measured = list.map((variant, index) => {
    const ended = all.slice(index * SEED_COUNT, (index + 1) * SEED_COUNT).filter((one) => one !== undefined);
    const succeeded = ended.filter((one) => 'signals' in one);
    const results = succeeded.length === SEED_COUNT ? succeeded : [];
    const problem = ended.find((one) => 'problem' in one)?.problem;
    const run = plan?.rows[index]?.[0];
    const hasOtherLoad = plan && run && replacesTraffic(state, plan.user, run.knobs);
    return { variant, results, problem, missed: missedFaults(faults, results), hasOtherLoad, run };
  });
  const isComplete = all.filter(Boolean).length === list.length * SEED_COUNT;
  // By count, so that systems side by side are ranked if each has got a fault of its own.
  const fewestMissed = Math.min(faults.length - 1, ...measured.map(({ missed }) => missed.length));
  const ranked = measured.filter(
    ({ missed, hasOtherLoad }) => missed.length === fewestMissed && !hasOtherLoad,
  );
  const columns = columnsOf(
    state,
    measured.flatMap(({ results }) => results),
  );
  const rows = measured.map((row): Row => {
    const { variant, results, problem, missed, run } = row;
    const [first] = results;
    if (!first) return { variant, cells: [], violated: [], note: problem ? `Could not run: ${problem}` : '' };
    const isRanked = ranked.includes(row);
    // Defences against different threats are no rivals.
    const rivals =
      isComplete && isRanked && !threats ? ranked.flatMap((one) => (one === row ? [] : one.results)) : [];
    return {
      variant,
      cells: columns.map((column) => ({
        ...cellOf(column, results),
        isBest: isBest(column, results, rivals),
      })),
      stops: stoppedThreats(state, results, measured[0]?.results ?? []),
      violated: violationsOf(state, results),
      note: isRanked ? '' : whyNotRanked(missed, first),
      run,
    };
  });
  return {
    faults: plan ? describeFaults(state, plan) : '',
    method: plan ? describeMethod(state, plan) : '',
    head: [
      title,
      ...columns.map((column) => column.title),
      ...(threats ? ['Stops'] : []),
      'Violated invariants',
    ],
    rows,
    legend: `Mean and range of ${SEED_COUNT} seeds. ${threats ? 'These defences complement each other, so none is marked best.' : 'A value is marked best only if its range overlaps no other.'}`,
    isComplete,
  };
}

export function markdownOf({ faults, method, head, rows, legend }: Table): string {
  const line = (cells: readonly string[]): string =>
    `| ${head.map((_, i) => cells[i]?.replaceAll('|', '\\|') ?? '').join(' | ')} |`;
  const body = rows.map(({ variant, cells, stops = [], violated, note }) =>
    line([
      note ? `${variant.title}. ${note}` : variant.title,
      ...cells.map(
        (cell) => `${cell.isBest ? `**${cell.mean}** best` : cell.mean}${cell.range && ` (${cell.range})`}`,
      ),
      ...[stops].flat(),
      cells.length > 0 ? violated.join('; ') || 'none' : '',
    ]),
  );
  return [`${faults} ${method}`, '', line(head), line(head.map(() => '---')), ...body, '', legend, ''].join(
    '\n',
  );
}
