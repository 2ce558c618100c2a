/**
 * Draws one transaction (a *trip* booking) for a static image: its messages, its state at each node, and locks. Pure.
 */
import type { Transactions } from '../../../nodes/commit/view';
import { cellOf, type Entry } from '../../diagram/widgets/log/cell';
import { around, box, ORIGIN, type Mark } from '../../diagram/widgets/marks';
import { broken, fitted } from '../../diagram/widgets/type';
import { bodyMarks, headMarks } from '../../diagram/still/condition';
import { flattened, keyMarks, type Key, type ViewStill } from '../../diagram/still/part';
import { boardOf, endOf, queueAt, type Board, type Cell, type Standing, type TransactionRow } from './board';
import { drawLifelines } from './lifelines';
import { answerOf, roundsOf, tripOf } from './trip';

const HEAD = 50;
const HEIGHT = { twoPhases: 330, threePhases: 400 };
const CELL = 36;
const LOOKS: Readonly<Record<Standing, Entry['state']>> = {
  none: 'due',
  calm: 'late',
  waits: 'waits',
  doubt: 'waits',
  blocked: 'harm',
  committed: 'good',
  aborted: 'settled',
};

function cellMarks({ standing, says }: Cell, x: number, y: number, width: number): Mark[] {
  const { marks, ink } = cellOf({ state: LOOKS[standing] }, around({ x, y }, width, CELL));
  const type = { size: width < 120 ? 12 : 14, ink, isBold: width >= 120, align: 'middle' } as const;
  const lines = broken(says, width - 2, type).slice(0, 2);
  return [
    ...marks,
    ...lines.flatMap((one, i) => fitted([one], { x, y: y + 14 * (i - (lines.length - 1) / 2) }, width, type)),
  ];
}

/** The legend: the meaning of the bars, and the explanations that do not fit beside the rounds. */
function keysOf(board: Board, trip: TransactionRow, isNarrow: boolean): Key[] {
  const bar = box(around(ORIGIN, 8, 14), 3, { fill: trip.blockedSinceUs === undefined ? 'warn' : 'bad' });
  const asked = roundsOf(board, trip).find(({ id }) => id === 'ask');
  const answer = isNarrow && asked ? answerOf(asked, board.hasPreCommit).says : '';
  const added = `Pre-commit${isNarrow ? ' (pre)' : ''} is the added phase, before the decision.`;
  const blocked = 'A lock counts as blocked if its database has to ask for the decision.';
  return [
    { sign: [bar], says: 'It has voted yes, and must keep its lock.' },
    ...[board.hasPreCommit ? added : '', answer && `${answer}.`, asked ? blocked : '']
      .filter(Boolean)
      .map((says) => ({ sign: [], says })),
  ];
}

export const transactionsStill: ViewStill = (sight, width) => {
  const board = boardOf(sight.pictures<Transactions>('transactions', null));
  const trip = board && tripOf(board);
  if (!trip) return null;
  const side = width > 500 ? 170 : 52;
  const gap = (width - side) / board.nodes.length;
  const height = board.hasPreCommit ? HEIGHT.threePhases : HEIGHT.twoPhases;
  const [stateY, locksY] = [HEAD + height + 4 + CELL / 2, HEAD + height + 10 + 1.5 * CELL];
  const end = trip.blockedSinceUs === undefined ? endOf(trip) : 'waits';
  const label = { size: side > 100 ? 15 : 12, isBold: true, ink: 'ink' } as const;
  const columns = board.nodes.map(({ id, up }, i) => {
    const [x, cell, summary] = [
      side + (i + 0.5) * gap,
      trip.cells[i],
      sight.summaries.find((one) => one.id === id),
    ];
    const participant = board.participants.findIndex((one) => one.id === id);
    const [holder] = queueAt(board, participant);
    const lock: Cell = holder
      ? { ...holder, says: `${holder.name === `trip ${trip.id}` ? 'for' : 'already for'} ${holder.name}` }
      : { standing: 'none', says: 'all free' };
    const head = { x: x - gap / 2 - 3, y: 0, width: gap + 6, height: HEAD - 6 };
    const marks = [
      ...(summary && !up ? bodyMarks(head, 10, summary, {}) : []),
      ...(summary
        ? headMarks(up ? { ...summary, chip: null, meters: [] } : summary, { x, y: up ? 28 : 14 }, gap + 8)
        : []),
      ...(cell?.says ? cellMarks(cell, x, stateY, gap - 4) : []),
      ...(participant >= 0 && up ? cellMarks(lock, x, locksY, gap - 4) : []),
    ];
    return {
      marks,
      says: `${id}: ${[up ? '' : 'down', cell?.says].filter(Boolean).join(', ') || 'not asked'}`,
    };
  });
  return {
    marks: [
      ...fitted([`trip ${trip.id}`], { x: 0, y: 28 }, side, label),
      ...flattened(drawLifelines(board, trip, { width, height }, side), { x: 0, y: HEAD }),
      ...fitted(
        [end, 'State'],
        { x: 0, y: stateY },
        side,
        end === 'waits' ? { ...label, ink: 'bad' } : label,
      ),
      ...fitted(['Locks now', 'Locks'], { x: 0, y: locksY }, side, label),
      ...keyMarks(keysOf(board, trip, side < 100), { x: 0, y: locksY + CELL / 2 + 6 }, width)[0],
      ...columns.flatMap(({ marks }) => marks),
    ],
    says: [`The messages of trip ${trip.id}: ${end}`, ...columns.map(({ says }) => says)],
  };
};
