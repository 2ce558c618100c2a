/**
 * Renders a lab's overview at one moment of a run as a still image: a list of drawing primitives (marks). Pure: it
 * needs no browser.
 */
import type { DetailsView } from '../../protocol/messages';
import type { Lab, OpenedCard } from '../../scenario/lab/types';
import { loadRenderers } from '../widgets/renderers';
import { flattenMarks, type Mark } from '../widgets/marks';
import type { Box, Size } from '../geometry';
import { cheapest } from '../layout/boxes';
import { openedNodes, diagramNodes, layOutDiagram } from '../layout/lay-out-diagram';
import type { Diagram, LayoutSpace } from '../layout/types';
import { drawColumn, layOutColumn, type ColumnLayout } from './column';
import { boundsOf, drawingCost, compactMark, type StillPart, type ViewStill } from './part';
import { drawTopology, type DiagramSnapshot } from './topology';
import { boardStill } from '../views/board/still';
import { hashRingStill } from '../views/hash-ring/still';
import { logsStill } from '../views/log-grid/still';
import { ringStill } from '../views/ring/still';
import { scheduleStill } from '../views/schedule/still';
import { transactionsStill } from '../views/transactions/still';

export interface RunSnapshot extends Omit<DiagramSnapshot, 'details'> {
  /** The lab, with `opening` set to the initial diagram of the lesson step. */
  lab: Lab;
  detailsOf: (cards: readonly OpenedCard[]) => Promise<DetailsView>;
}

export interface Still extends Size {
  /** Positioned from (0, 0), with groups flattened. */
  marks: readonly Mark[];
  /** The image's alt text. */
  alt: string;
}

/** The choices that a drawing has made. Later drawings that get the same one keep them, so a series does not flicker. */
export type StillLayout = Map<string, unknown>;

/** The choices of one drawing. Nodes that come or go need others. */
interface Choices {
  get: (name: string) => unknown;
  set: (name: string, choice: unknown) => void;
}

/** A margin is needed because strokes extend beyond the bounds of their marks. */
const MARGIN = 2;
/** Extra heights to try, for cards that do not fit or that show more detail with more space. */
const EXTRA_HEIGHTS = [0, 80, 160, 280];
/** For a phone, the cards are laid out at this size and then drawn in one column. */
const DESKTOP_SIZE: LayoutSpace = { width: 1216, height: 504, isPhone: false };
const MAX_ALT_LENGTH = 400;
const GAP = 20;

/** The views that can be drawn as a still image. For any other view the cards are drawn instead. */
const VIEWS: Readonly<Partial<Record<string, ViewStill>>> = {
  board: boardStill,
  'hash-ring': hashRingStill,
  'log-grid': logsStill,
  ring: ringStill,
  schedule: scheduleStill,
  transactions: transactionsStill,
};

const absentIn = ({ summaries }: RunSnapshot): string[] =>
  summaries.flatMap(({ id, life }) => (life === 'absent' ? [id] : []));

/** The bounds of a part. They only grow from one drawing to the next. */
function keptBounds({ marks }: StillPart, choices: Choices, name: string): Box {
  const now = boundsOf(marks);
  const kept = (choices.get(name) as Box | undefined) ?? now;
  const [x, y] = [Math.min(now.x, kept.x), Math.min(now.y, kept.y)];
  const width = Math.max(now.x + now.width, kept.x + kept.width) - x;
  const bounds = { x, y, width, height: Math.max(now.y + now.height, kept.y + kept.height) - y };
  choices.set(name, bounds);
  return bounds;
}

async function drawCards(snapshot: RunSnapshot, space: LayoutSpace, choices: Choices): Promise<StillPart> {
  const { lab } = snapshot;
  const [{ opening = {} }, { nodes, links }] = [lab, snapshot.opened];
  const { opened = [], cards = null } = opening;
  const requestedNodes = diagramNodes(lab, nodes, { cards, opening, opened, absent: absentIn(snapshot) });
  const spaces = space.isPhone
    ? [{ ...DESKTOP_SIZE, lane: space.lane }]
    : EXTRA_HEIGHTS.map((extraHeight) => ({ ...space, height: space.height + extraHeight }));
  const kept = choices.get('diagram') as Diagram | undefined;
  const layouts = kept
    ? [kept]
    : spaces.map((one) => layOutDiagram(lab, requestedNodes, links, one, opening));
  const isShown = ({ id }: OpenedCard): boolean =>
    layouts.some((one) => one.cards.some((card) => card.id === id));
  const withDetails = {
    ...snapshot,
    details: await snapshot.detailsOf(openedNodes(nodes, opened).filter(isShown)),
  };
  await loadRenderers(withDetails.details);
  const fittingLayouts = layouts.filter(({ pans }, i) => !pans || i === layouts.length - 1);
  const inColumn = (diagram: Diagram): StillPart => {
    const column =
      (choices.get('column') as ColumnLayout | undefined) ?? layOutColumn(withDetails, diagram, space.width);
    choices.set('column', column);
    return drawColumn(withDetails, diagram, space.width, column);
  };
  const draw = (diagram: Diagram) => {
    const part = space.isPhone ? inColumn(diagram) : drawTopology(withDetails, diagram);
    return { ...part, diagram, cost: drawingCost(part, diagram.height) };
  };
  const candidates = fittingLayouts.slice(0, 2).map(draw);
  // The next height is tried only if the first layout had to omit a widget.
  if (candidates[0]?.lacks) candidates.push(...fittingLayouts.slice(2, 3).map(draw));
  const best = cheapest(candidates);
  choices.set('diagram', best?.diagram);
  return best ?? { marks: [], says: [] };
}

/** Places parts in a row or a column, centred on a common axis. */
function joinParts(parts: readonly StillPart[], isColumn: boolean, choices: Choices): StillPart {
  let offset = 0;
  const marks = parts.flatMap((part, i) => {
    const { x, y, width, height } = keptBounds(part, choices, `part ${i}`);
    const corner = isColumn ? { x: -x - width / 2, y: offset - y } : { x: offset - x, y: -y - height / 2 };
    offset += (isColumn ? height : width) + GAP;
    return flattenMarks(part.marks, corner);
  });
  return { marks, says: parts.flatMap(({ says }) => says) };
}

/** The lab's main view, and beside it the cards or a second view. On a phone they are stacked. */
async function drawOverview(snapshot: RunSnapshot, space: LayoutSpace, choices: Choices): Promise<StillPart> {
  const { view, beside = '', cards, isColumn } = snapshot.lab.opening ?? {};
  const { width, isPhone } = space;
  const viewWidth = isPhone || view?.share === 1 ? width : (width - GAP) * (view?.share ?? 0);
  const mainView = view && VIEWS[view.id]?.(snapshot, viewWidth);
  if (!mainView) return drawCards(snapshot, space, choices);
  if (view.share === 1) return mainView;
  const remainingSpace = {
    ...space,
    width: isPhone ? width : width - GAP - viewWidth,
    lane: isColumn ? cards : undefined,
  };
  const sidePart =
    VIEWS[beside]?.(snapshot, remainingSpace.width) ?? (await drawCards(snapshot, remainingSpace, choices));
  const overview = joinParts(view.isLeft ? [mainView, sidePart] : [sidePart, mainView], isPhone, choices);
  return {
    ...overview,
    says: beside === '' ? [...mainView.says, ...sidePart.says] : [...sidePart.says, ...mainView.says],
  };
}

/** Joins whole sentences, as many as fit in `MAX_ALT_LENGTH`. */
function altTextOf(says: readonly string[]): string {
  const sentences = [...new Set(says.filter(Boolean))].map((sentence) => sentence.replace(/[.;,\s]*$/, '.'));
  return sentences.reduce(
    (all, one) => (all === '' || all.length + one.length < MAX_ALT_LENGTH ? `${all} ${one}`.trim() : all),
    '',
  );
}

export async function drawStill(
  snapshot: RunSnapshot,
  space: LayoutSpace,
  layout: StillLayout = new Map(),
): Promise<Still> {
  const drawIn = async (width: number) => {
    const key = (name: string): string => `${name} ${width} ${absentIn(snapshot).join()}`;
    const choices: Choices = {
      get: (name) => layout.get(key(name)),
      set: (name, choice) => layout.set(key(name), choice),
    };
    const part = await drawOverview(snapshot, { ...space, width }, choices);
    return { ...part, ...keptBounds(part, choices, 'all') };
  };
  const innerWidth = space.width - 2 * MARGIN;
  const keptWidth = layout.get('width') as number | undefined;
  const first = await drawIn(keptWidth ?? innerWidth);
  // Outlines around the cards can exceed the width. If so, draw again in a narrower space.
  const excess = keptWidth === undefined ? Math.max(0, Math.round(first.width) - innerWidth) : 0;
  layout.set('width', keptWidth ?? innerWidth - excess);
  const { marks, says, x, y, width, height } = excess > 0 ? await drawIn(innerWidth - excess) : first;
  return {
    marks: flattenMarks(marks, { x: MARGIN - x, y: MARGIN - y }).map(compactMark),
    width: Math.round(width) + 2 * MARGIN,
    height: Math.round(height) + 2 * MARGIN,
    alt: altTextOf(says),
  };
}
