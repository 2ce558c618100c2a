/**
 * Draws one transaction (a *trip* booking) as a sequence diagram: a lifeline per node, and an arrow per message. Pure.
 */
import type { Hop } from '../../../nodes/commit/view';
import type { Arrow } from '../../../protocol/messages';
import { counted } from '../../../scenario/text/wording';
import type { Size } from '../../geometry';
import { arrowMarks, travelledFraction } from '../../widgets/arrows';
import { box, group, line, type Ink, type Mark } from '../../widgets/marks';
import { cross, itemMarks, itemWidth } from '../../widgets/icons';
import { fitText, paragraph } from '../../widgets/text';
import { nodeLook } from '../../node-look';
import { isDecision, type Board, type TransactionRow } from './board';
import { terminationOutcomeOf, roundsOf, type Round } from './trip';

/** The label and arrow style of each message type. `|` separates alternative labels, longest first. */
const LABELS: Readonly<Record<Hop['says'], readonly [text: string, look: Arrow['look']]>> = {
  begin: ['yes, ask the others|yes', 'asks'],
  prepare: ['prepare: can you book?|prepare', 'asks'],
  yes: ['yes', 'answers'],
  no: ['no', 'repeat'],
  preCommit: ['pre-commit: all said yes|pre-commit|pre', 'asks'],
  ready: ['pre-committed|ready', 'answers'],
  commit: ['commit', 'asks'],
  abort: ['abort', 'repeat'],
  done: ['done', 'answers'],
  ask: ['what was decided?|decided?|ask', 'repeat'],
  unsure: ['I do not know|unknown', 'wrong'],
  lost: ['I do not know|unknown', 'wrong'],
};

export function arrowOf({ from, to, says, fate }: Hop, hasPreCommit: boolean): Arrow {
  const [text, look] = LABELS[says];
  if (hasPreCommit && says === 'unsure')
    return { from, to, fate, text: 'not pre-committed|not pre', look: 'answers' };
  if (hasPreCommit && says === 'ask') return { from, to, fate, text: 'pre-committed?|pre?', look: 'asks' };
  return { from, to, fate, text, look };
}

/** A message, the crash of a node, or neither in a round without messages. `at` counts rows from the top. */
interface Item {
  round: Round;
  hop?: Hop;
  /** The column of the node that goes down here. */
  crashed?: number;
  at: number;
}

/** The bounds of the row height. Labels are two rows high, so adjacent rows must use different pairs of lifelines. */
const ROW_HEIGHT = { least: 10, most: 22 };

interface DiagramLayout extends Size {
  board: Board;
  trip: TransactionRow;
  items: readonly Item[];
  /** `gutter` is the width of the column of round names, and `gap` the distance between lifelines. */
  gutter: number;
  gap: number;
  /** The height of a row. */
  pitch: number;
}

const columnOf = ({ nodes }: Board, id: string): number => nodes.findIndex((node) => node.id === id);
const xOf = ({ gutter, gap }: DiagramLayout, column: number): number => gutter + (column + 0.5) * gap;
const rightmostColumnOf = (board: Board, { from, to }: Hop): number =>
  Math.max(columnOf(board, from), columnOf(board, to));
const involvesNode = (id: string, hop?: Hop): boolean => hop?.from === id || (hop?.to === id && !hop.fate);

/** Assigns a row to each message and crash. The crash of a node that is down is placed after its last message. */
function itemsOf(board: Board, rounds: readonly Round[]): Item[] {
  const items = rounds.flatMap((round): Item[] =>
    round.hops.length > 0 ? round.hops.map((hop) => ({ round, hop, at: 0 })) : [{ round, at: 0 }],
  );
  board.nodes.forEach(({ id, up }, crashed) => {
    const last = items.findLastIndex(({ hop }) => involvesNode(id, hop));
    const { round } = items[Math.max(0, last)] ?? {};
    if (!up && round) items.splice(last + 1, 0, { round, crashed, at: 0 });
  });
  let at = 0;
  return items.map((item, i) => {
    const before = items[i - 1];
    const canShareHeight =
      before?.hop && item.hop && rightmostColumnOf(board, before.hop) !== rightmostColumnOf(board, item.hop);
    at += !before || (canShareHeight && before.round === item.round) ? 1 : 2;
    if (!item.hop && item.crashed === undefined) at += 0.5;
    else if (before && !before.hop && before.crashed === undefined) at += 0.5;
    return { ...item, at };
  });
}

function roundLabelsOf(
  round: Round,
  { hasPreCommit, nodes }: Board,
): { title: string[]; detail: string; ink: Ink } {
  const { id, hops } = round;
  if (id === 'ask') {
    const { says, isSolved } = terminationOutcomeOf(round, hasPreCommit);
    const querier = hops.at(0)?.from ?? '';
    const title = [`${querier} asks the others`, `${querier} asks`, 'ask'];
    return { title, detail: says, ink: isSolved ? 'ok' : says === '' ? 'warn' : 'bad' };
  }
  const [phase, name] = {
    vote: [1, 'vote'],
    pre: [2, 'pre-commit'],
    decide: [hasPreCommit ? 3 : 2, 'decision'],
  }[id];
  const title = [`Phase ${phase}: ${name}`, `${phase}: ${name}`, `${name}`, `${phase}: ${id}`];
  if (hops.length === 0) return { title, detail: 'never sent', ink: 'you' };
  // Pre-commit helps only when the coordinator is down. Otherwise its messages are overhead.
  const isOverhead = id === 'pre' && nodes.at(0)?.up === true;
  const detail = counted(hops.length, isOverhead ? 'extra message' : 'message');
  return { title, detail, ink: isOverhead ? 'warn' : 'ink' };
}

const BAND_FILLS: Partial<Record<Ink, Ink>> = { ok: 'ok2', bad: 'bad2', warn: 'warn2' };

function roundBandMarks(round: Round, { board, items, gutter, gap, width, pitch }: DiagramLayout): Mark[] {
  const rows = items.filter((item) => item.round === round);
  const edge = round.hops.length === 0 ? 1.5 : 1;
  const [y, bottom] = [
    // A crash can be the first row of the diagram, in a round without messages.
    Math.max(0, (rows.at(0)?.at ?? 0) - edge) * pitch + 1,
    ((rows.at(-1)?.at ?? 0) + edge) * pitch - 1,
  ];
  const { title, detail, ink } = roundLabelsOf(round, board);
  const [size, x] = gutter > 160 ? [15, 12] : [12, 4];
  const top = y + 0.5 * size + 4;
  const lines = Math.floor((bottom - top - 4) / (size + 1));
  const small = { size: Math.max(12, size - 2), ink: BAND_FILLS[ink] ? ink : 'ink2' } as const;
  return [
    box({ x: 0, y, width, height: bottom - y }, 8, { fill: BAND_FILLS[ink] ?? 'panel' }),
    ...fitText(title, { x, y: top }, gutter + 6, { size, ink, isBold: true }),
    // A round without messages has space beside its title.
    ...(round.hops.length === 0 && lines < 1
      ? fitText([detail], { x: gutter + 24, y: top }, gap - 24, small)
      : paragraph(detail, { x, y: top + size + 3 }, gutter + 16, lines, small)),
  ];
}

/**
 * Draws a node's lifeline, which ends at a crash. It is thick from the yes vote to the decision, while the lock is
 * held.
 */
function lifelineMarks(column: number, layout: DiagramLayout): Mark[] {
  const { board, trip, items, pitch, height, gap } = layout;
  const [id, x] = [board.nodes[column]?.id ?? '', xOf(layout, column)];
  const crash = items.find(({ crashed }) => crashed === column);
  const endY = crash ? crash.at * pitch : height;
  const marks: Mark[] = [
    line(
      [
        [x, 0],
        [x, endY],
      ],
      { stroke: 'link' },
    ),
  ];
  const own = items.filter(({ hop }) => involvesNode(id, hop));
  const vote = own.find(({ hop }) => hop?.from === id && (hop.says === 'yes' || hop.says === 'begin'));
  const { standing, says } = trip.cells[column] ?? {};
  if (vote) {
    const isInDoubt = standing === 'doubt' || standing === 'blocked';
    const decided = own.find(({ hop }) => hop && isDecision(hop)) ?? own.at(-1) ?? vote;
    const [y, bottom] = [vote.at * pitch - 3, isInDoubt ? height : decided.at * pitch + 3];
    const fill = isInDoubt && trip.blockedSinceUs !== undefined ? 'bad' : 'warn';
    marks.push(box({ x: x - 4, y, width: 8, height: Math.max(6, bottom - y) }, 3, { fill }));
  }
  if (!crash) return marks;
  const sentNoDecision = column === 0 && !own.some(({ hop }) => hop && isDecision(hop));
  const hasDecided = says === 'decided, not sent' || standing === 'committed';
  const crashLabels = sentNoDecision
    ? [hasDecided ? 'decides, then goes down' : 'goes down before it decides']
    : [];
  const direction = column === 0 ? 1 : -1;
  const textStyle = {
    size: gap > 190 ? 15 : 12,
    ink: nodeLook('down').label ?? 'ink',
    isBold: true,
    align: direction > 0 ? 'start' : 'end',
  } as const;
  return [
    ...marks,
    ...cross({ x, y: endY }, 7, textStyle.ink),
    ...fitText(
      [...crashLabels, own.length > 0 ? 'goes down' : 'is down'],
      { x: x + 13 * direction, y: endY },
      gap - 18,
      textStyle,
    ),
  ];
}

/** Draws a message. Its label is placed beside the participant, not in the middle of a long arrow. */
function messageMarks(hop: Hop, y: number, layout: DiagramLayout): Mark[] {
  const { board, gap, pitch } = layout;
  const arrow = arrowOf(hop, board.hasPreCommit);
  const [from, to] = [xOf(layout, columnOf(board, hop.from)), xOf(layout, columnOf(board, hop.to))];
  const direction = Math.sign(to - from);
  const height = Math.min(24, 2 * pitch - 4);
  const maxLabelWidth = hop.fate ? 0.68 * gap : gap - 12;
  const items = arrow.text.split('|').map((text) => ({ text, look: arrow.look }));
  const item = items.find((one) => itemWidth(one, height) <= maxLabelWidth) ?? items.at(-1);
  const usualX =
    xOf(layout, rightmostColumnOf(board, hop)) - gap / 2 - direction * (hop.fate ? 0.12 * gap : 3);
  // On a long arrow, that is where a lost message has its cross.
  const endX = from + travelledFraction(arrow) * (to - from);
  const x =
    item && hop.fate && direction > 0 ? Math.min(usualX, endX - itemWidth(item, height) / 2 - 12) : usualX;
  return [
    ...arrowMarks({ x: from + 4 * direction, y }, { x: to - 5 * direction, y }, { ...arrow, text: '' }, 0),
    ...(item ? [group(`${hop.from} ${hop.to} ${hop.says} ${y}`, { x, y }, itemMarks(item, height))] : []),
  ];
}

/**
 * Draws the diagram. If it is too tall, the earliest rounds are left out.
 * @param gutter the width to the left of the columns
 */
export function drawLifelines(board: Board, trip: TransactionRow, size: Size, gutter: number): Mark[] {
  const rounds = roundsOf(board, trip);
  const pitchOf = (items: readonly Item[]): number => size.height / ((items.at(-1)?.at ?? 0) + 1.5);
  while (rounds.length > 1 && pitchOf(itemsOf(board, rounds)) < ROW_HEIGHT.least) rounds.shift();
  const items = itemsOf(board, rounds);
  const pitch = Math.min(ROW_HEIGHT.most, Math.max(ROW_HEIGHT.least, pitchOf(items)));
  const layout = {
    ...size,
    board,
    trip,
    items,
    gutter,
    pitch,
    gap: (size.width - gutter) / board.nodes.length,
  };
  return [
    ...rounds.flatMap((round) => roundBandMarks(round, layout)),
    ...board.nodes.flatMap((_, column) => lifelineMarks(column, layout)),
    ...items.flatMap(({ hop, at }) =>
      hop && (at + 0.5) * pitch <= size.height ? messageMarks(hop, at * pitch, layout) : [],
    ),
  ];
}
