/** Draws the schedule view for a static image, reusing the cells of the `log` widget. Pure. */
import type { Fate, Schedule, ScheduleRow } from '../../../nodes/scheduling/view';
import { widthOf } from '../../text/text-width';
import type { Box } from '../../geometry';
import { cellOf, type Entry } from '../../widgets/log/cell';
import { text, type Mark } from '../../widgets/marks';
import { fitText } from '../../widgets/text';
import { polyline, sentenceMarks, type ViewStill } from '../../stills/part';
import { bracketsOf, policyLabelOf, OUTCOME_LABELS } from './labels';

const CELL_STYLES: Readonly<Record<Fate, Entry['state']>> = {
  ahead: 'due',
  waits: 'due',
  onTime: 'late',
  overdue: 'waits',
  late: 'waits',
  skipped: 'settled',
  replaced: 'settled',
  missed: 'harm',
  lost: 'harm',
  double: 'harm',
};
const ROW_PITCH_PX = 36;
const NAME_STYLE = { size: 13, ink: 'ink', isBold: true } as const;

function cellMarks(state: Entry['state'], wordings: readonly string[], cellBox: Box): Mark[] {
  const { marks, ink } = cellOf({ state }, cellBox);
  const middle = { x: cellBox.x + cellBox.width / 2, y: cellBox.y + cellBox.height / 2 };
  return [
    ...marks,
    ...fitText(wordings, middle, cellBox.width, { size: 12, ink, isBold: true, align: 'middle' }),
  ];
}

function cellLabelsOf({ fate, effect, lateMin }: NonNullable<ScheduleRow['cells'][number]>): string[] {
  const { word = '', sign = '' } = OUTCOME_LABELS[effect ?? fate];
  return [word, fate === 'late' && lateMin > 0 ? String(lateMin) : sign];
}

/** An arrow along the bottom of a cell, towards the later run that stands for it. */
function mergeArrow({ x, y, width, height }: Box): Mark {
  const [tip, level] = [x + width, y + height + 2];
  return polyline([x, level, tip, level, tip - 4, level - 3, tip, level, tip - 4, level + 3], {
    stroke: 'bad',
  });
}

function runMarks(cell: NonNullable<ScheduleRow['cells'][number]>, cellBox: Box): Mark[] {
  const marks = cellMarks(CELL_STYLES[cell.fate], cellLabelsOf(cell), cellBox);
  return cell.effect === 'merged' ? [...marks, mergeArrow(cellBox)] : marks;
}

export const scheduleStill: ViewStill = (snapshot, width) => {
  const board = snapshot.invariantView<Schedule>('schedule');
  if (!board) return null;
  const rows = board.rows.filter(({ cells }) => cells.some(Boolean));
  const left = Math.max(50, ...rows.map(({ job }) => widthOf(job, NAME_STYLE))) + 8;
  const columnPitch = (width - left) / board.minutes.length;
  const cellBox = (column: number, row: number, count = 1): Box => ({
    x: left + column * columnPitch + 1,
    y: row * ROW_PITCH_PX,
    width: count * columnPitch - 2,
    height: ROW_PITCH_PX - 6,
  });
  const rowLabelMark = (label: string, row: number): Mark =>
    text(label, { x: 0, y: (row + 0.5) * ROW_PITCH_PX - 3 }, NAME_STYLE);
  const leaderMarks = board.leaders.flatMap(({ leader, from, length }) => {
    if (length * columnPitch < 4) return [];
    const wordings = leader === '' ? ['no leader', 'none'] : [`${leader}’s lease`, leader];
    return cellMarks(leader === '' ? 'gap' : 'fresh', wordings, cellBox(from, 0, length));
  });
  const times = board.minutes.flatMap(({ time }, i) =>
    /[05]$/.test(time)
      ? fitText([time], { x: cellBox(i, 0).x, y: -12 }, width - cellBox(i, 0).x, { size: 12 })
      : [],
  );
  const cells = rows.flatMap(({ job, cells: jobCells }, row) => [
    rowLabelMark(job, row + 1),
    ...jobCells.flatMap((cell, i) => (cell ? runMarks(cell, cellBox(i, row + 1)) : [])),
  ]);
  const brackets = bracketsOf(board);
  const [outcomes, rule] = [
    brackets.map(({ says, more }) => `${says}${more}.`).join(' '),
    `${policyLabelOf(board).join(': ')}.`,
  ];
  const ink = brackets.some(({ isFailure }) => isFailure) ? 'bad' : 'warn';
  const [outcomeMarks, y] = sentenceMarks(
    outcomes,
    { x: 0, y: (rows.length + 1) * ROW_PITCH_PX + 4 },
    width,
    { ink },
  );
  const [ruleMarks, bottom] = sentenceMarks(rule, { x: 0, y: y + 4 }, width, { size: 13, ink: 'ink2' });
  const hasMinutes = cells.some((mark) => mark.is === 'text' && /^\d+$/.test(mark.text));
  const [legendMarks] = sentenceMarks(
    hasMinutes ? 'A number tells how many minutes a run was late.' : '',
    { x: 0, y: bottom + 2 },
    width,
    { size: 12, ink: 'ink2', isBold: false },
  );
  return {
    marks: [
      ...times,
      rowLabelMark('leader', 0),
      ...leaderMarks,
      ...cells,
      ...outcomeMarks,
      ...ruleMarks,
      ...legendMarks,
    ],
    says: ['A row for each job, and a column for each minute', outcomes, rule],
  };
};
