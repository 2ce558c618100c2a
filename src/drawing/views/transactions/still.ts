/**
 * Draws one transaction (a *trip* booking) for a static image: its messages, its state at each node, and locks. Pure.
 */
import type { Transactions } from '../../../nodes/commit/view';
import { cellOf, type Entry } from '../../widgets/log/cell';
import { flattenMarks, around, box, ORIGIN, type Mark } from '../../widgets/marks';
import { wrapText, fitText } from '../../widgets/text';
import { bodyMarks, headMarks } from '../../stills/condition';
import { legendMarks, type LegendEntry, type ViewStill } from '../../stills/part';
import {
  boardOf,
  outcomeOf,
  lockQueueAt,
  type Board,
  type Cell,
  type CellStatus,
  type TransactionRow,
} from './board';
import { drawLifelines } from './lifelines';
import { terminationOutcomeOf, roundsOf, chooseTransaction } from './trip';

const HEADER_HEIGHT = 50;
const HEIGHT = { twoPhases: 330, threePhases: 400 };
const CELL_HEIGHT = 36;
const CELL_STYLES: Readonly<Record<CellStatus, Entry['state']>> = {
  none: 'due',
  calm: 'late',
  waits: 'waits',
  doubt: 'waits',
  blocked: 'harm',
  committed: 'good',
  aborted: 'settled',
};

function cellMarks({ standing, says }: Cell, x: number, y: number, width: number): Mark[] {
  const { marks, ink } = cellOf({ state: CELL_STYLES[standing] }, around({ x, y }, width, CELL_HEIGHT));
  const textStyle = { size: width < 120 ? 12 : 14, ink, isBold: width >= 120, align: 'middle' } as const;
  const lines = wrapText(says, width - 2, textStyle).slice(0, 2);
  return [
    ...marks,
    ...lines.flatMap((one, i) =>
      fitText([one], { x, y: y + 14 * (i - (lines.length - 1) / 2) }, width, textStyle),
    ),
  ];
}

/** The legend: the meaning of the bars, and the explanations that do not fit beside the rounds. */
function legendOf(board: Board, trip: TransactionRow, isNarrow: boolean): LegendEntry[] {
  const bar = box(around(ORIGIN, 8, 14), 3, { fill: trip.blockedSinceUs === undefined ? 'warn' : 'bad' });
  const terminationRound = roundsOf(board, trip).find(({ id }) => id === 'ask');
  const terminationText =
    isNarrow && terminationRound ? terminationOutcomeOf(terminationRound, board.hasPreCommit).says : '';
  const preCommitNote = `Pre-commit${isNarrow ? ' (pre)' : ''} is the added phase, before the decision.`;
  const blockedNote = 'A lock counts as blocked if its database has to ask for the decision.';
  return [
    { sign: [bar], says: 'It has voted yes, and must keep its lock.' },
    ...[
      board.hasPreCommit ? preCommitNote : '',
      terminationText && `${terminationText}.`,
      terminationRound ? blockedNote : '',
    ]
      .filter(Boolean)
      .map((says) => ({ sign: [], says })),
  ];
}

export const transactionsStill: ViewStill = (snapshot, width) => {
  const board = boardOf(snapshot.pictures<Transactions>('transactions', null));
  const trip = board && chooseTransaction(board);
  if (!trip) return null;
  const gutterWidth = width > 500 ? 170 : 52;
  const columnWidth = (width - gutterWidth) / board.nodes.length;
  const height = board.hasPreCommit ? HEIGHT.threePhases : HEIGHT.twoPhases;
  const [stateY, locksY] = [
    HEADER_HEIGHT + height + 4 + CELL_HEIGHT / 2,
    HEADER_HEIGHT + height + 10 + 1.5 * CELL_HEIGHT,
  ];
  const outcome = trip.blockedSinceUs === undefined ? outcomeOf(trip) : 'waits';
  const label = { size: gutterWidth > 100 ? 15 : 12, isBold: true, ink: 'ink' } as const;
  const columns = board.nodes.map(({ id, up }, i) => {
    const [x, cell, summary] = [
      gutterWidth + (i + 0.5) * columnWidth,
      trip.cells[i],
      snapshot.summaries.find((one) => one.id === id),
    ];
    const participant = board.participants.findIndex((one) => one.id === id);
    const [holder] = lockQueueAt(board, participant);
    const lock: Cell = holder
      ? { ...holder, says: `${holder.name === `trip ${trip.id}` ? 'for' : 'already for'} ${holder.name}` }
      : { standing: 'none', says: 'all free' };
    const head = { x: x - columnWidth / 2 - 3, y: 0, width: columnWidth + 6, height: HEADER_HEIGHT - 6 };
    const marks = [
      ...(summary && !up ? bodyMarks(head, 10, summary, {}) : []),
      ...(summary
        ? headMarks(
            up ? { ...summary, chip: null, meters: [] } : summary,
            { x, y: up ? 28 : 14 },
            columnWidth + 8,
          )
        : []),
      ...(cell?.says ? cellMarks(cell, x, stateY, columnWidth - 4) : []),
      ...(participant >= 0 && up ? cellMarks(lock, x, locksY, columnWidth - 4) : []),
    ];
    return {
      marks,
      says: `${id}: ${[up ? '' : 'down', cell?.says].filter(Boolean).join(', ') || 'not asked'}`,
    };
  });
  return {
    marks: [
      ...fitText([`trip ${trip.id}`], { x: 0, y: 28 }, gutterWidth, label),
      ...flattenMarks(drawLifelines(board, trip, { width, height }, gutterWidth), { x: 0, y: HEADER_HEIGHT }),
      ...fitText(
        [outcome, 'State'],
        { x: 0, y: stateY },
        gutterWidth,
        outcome === 'waits' ? { ...label, ink: 'bad' } : label,
      ),
      ...fitText(['Locks now', 'Locks'], { x: 0, y: locksY }, gutterWidth, label),
      ...legendMarks(
        legendOf(board, trip, gutterWidth < 100),
        { x: 0, y: locksY + CELL_HEIGHT / 2 + 6 },
        width,
      )[0],
      ...columns.flatMap(({ marks }) => marks),
    ],
    says: [`The messages of trip ${trip.id}: ${outcome}`, ...columns.map(({ says }) => says)],
  };
};
