/** The words and numbers of a matrix, for the page, the terminal and Markdown. */
import { escapeText, formatList, formatTable } from '../../report/shared/markdown/syntax';
import type { SituationFigure } from '../../scenario/lab/situations';
import type { Lab } from '../../scenario/lab/types';
import { formatRate, formatRatio } from '../../scenario/text/signal-format';
import { rowsOf, type Comparison } from './comparison';
import type { Cell, Column } from './matrix';
import { questionOf } from './situations';

export function capitalised(text: string): string {
  return text.replace(/^[a-z](?!\d)/, (letter) => letter.toUpperCase());
}

/** The unit of a figure's raw values. A ratio is a number from 0 to 1. */
export function unitOf(figure: SituationFigure): 'ms' | 'req/s' | 'ratio' | null {
  if (!('signal' in figure)) return figure.unit ?? null;
  if (figure.signal === 'throughput') return 'req/s';
  return figure.signal.endsWith('Ms') ? 'ms' : 'ratio';
}

/** With enough digits to show a difference that earns a mark. */
function formatAmount(value: number): string {
  if (value >= 20 || value < 1) return formatRate(value);
  return String(Number(value.toFixed(value < 2 ? 2 : 1)));
}

export function formatFigure({ waits }: Lab, figure: SituationFigure, value: number): string {
  const unit = unitOf(figure);
  if (Number.isNaN(value)) return '–';
  if (unit === 'ratio') return formatRatio(value);
  if (unit === 'ms' && 'signal' in figure && waits?.unit === 'min')
    return `${formatAmount(value / 1000)} min`;
  if (unit === 'ms' && value >= 999.5) return `${formatAmount(value / 1000)} s`;
  return unit ? `${formatAmount(value)} ${unit}` : formatAmount(value);
}

/** From the lowest seed to the highest; empty if they look equal. */
export function formatRange(lab: Lab, figure: SituationFigure, { least, most }: Cell): string {
  const [low, high] = [least, most].map((value) => formatFigure(lab, figure, value));
  const [number, unit] = low.split(' ');
  return low === high ? '' : `${unit === high.split(' ')[1] ? number : low}–${high}`;
}

/** `fewer is better` */
export function directionOf(figure: SituationFigure): string {
  const isCount = 'metric' in figure && figure.stat === 'count' && figure.unit !== 'ratio';
  return `${isCount ? { lower: 'fewer', higher: 'more' }[figure.better] : figure.better} is better`;
}

/** `Failed requests · fewer is better` */
export function figureHeading(figure: SituationFigure): string {
  return `${capitalised(figure.name)} · ${directionOf(figure)}`;
}

export function describeSeeds({ seeds }: Comparison): string {
  return seeds.length === 1 ? `Seed ${seeds[0]}.` : `Mean and range of ${seeds.length} seeds.`;
}

export const MARKS_LEGEND =
  'Best: clearly better than another variant, and clearly worse than none; worst likewise. Clearly means with four of five seeds, and by 5 % in the mean.';

/** What follows a cell's figure: its note and its violations. */
export function remarksOf({ note, violations }: Cell): string[] {
  const told = violations.length > 0 ? `Violation: ${violations.join('; ')}` : null;
  return [note, told].filter((remark) => remark !== null);
}

/** A cell for a screen reader: `16.2, best, range 12 to 20. Violation: …` */
export function spokenCell(lab: Lab, figure: SituationFigure, cell: Cell): string {
  const { mean, mark, note, violations, isByDesign, run } = cell;
  if (!run) return note ?? 'Running';
  const range = formatRange(lab, figure, cell).replace('–', ' to ');
  const numbers = [formatFigure(lab, figure, mean), mark, range && `range ${range}`];
  return [
    !Number.isNaN(mean) && numbers.filter(Boolean).join(', '),
    note && capitalised(note),
    violations.length > 0 && `Violation${isByDesign ? ' by design' : ''}: ${violations.join('; ')}`,
  ]
    .filter(Boolean)
    .join('. ');
}

function markdownCell(lab: Lab, { figure }: Column, cell: Cell): string {
  const [mean, range] = [formatFigure(lab, figure, cell.mean), formatRange(lab, figure, cell)];
  const number = (cell.mark === 'best' ? `**${mean}**` : mean) + (range && ` (${range})`);
  return [cell.mark ? `${number} ${cell.mark}` : number, ...remarksOf(cell).map(escapeText)].join('. ');
}

/**
 * A table that can be understood alone.
 * @param notes sentences in plain text, such as the one on changed settings
 */
export function markdownOf(
  comparison: Comparison,
  columns: readonly Column[],
  notes: readonly string[],
  link: string,
): string {
  const { lab, lesson, scenario } = comparison;
  const heads = columns.map(({ situation, figure }) =>
    escapeText(`${situation.title}: ${figure.name} (${directionOf(figure)})`),
  );
  const rows = rowsOf(lesson).map(({ title, exception }, row) => [
    escapeText(exception ? `${title}. ${exception.says}` : title),
    ...columns.map((column) => markdownCell(lab, column, column.cells[row])),
  ]);
  const situations = columns.map(({ situation: { title, expected }, summary, why }) => {
    const source =
      expected && why !== null ? ` ([${escapeText(expected.source.title)}](${expected.source.url}))` : '';
    return `**${escapeText(title)}:** ${escapeText([`${summary}.`, why, why && expected?.differs].filter(Boolean).join(' '))}${source}`;
  });
  const blocks = [
    `**${escapeText(`${scenario.title}: ${questionOf(lesson)}`)}**`,
    formatTable([escapeText(lesson.variants?.title ?? ''), ...heads], rows),
    formatList([...new Set(situations)]),
    escapeText([...notes, describeSeeds(comparison), MARKS_LEGEND].join(' ')),
    `[Open this comparison in Faultline](${link})`,
  ];
  return `${blocks.join('\n\n')}\n`;
}
