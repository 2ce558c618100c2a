/**
 * The diagram in presentation mode. It is laid out at the smallest usable size and then scaled up to fill the screen.
 */
import { useMemo, useRef, type ReactNode } from 'react';
import type { Stop } from '../../../scenario/formats/guides/guide';
import type { Opening } from '../../../scenario/lab/types';
import { OWN_LAB, type Scenario } from '../../../scenario/system/types';
import { ActionBar } from '../../diagram/canvas/action-bar';
import { ActionMenu } from '../../diagram/canvas/action-menu';
import { Canvas } from '../../diagram/canvas/canvas';
import { ChosenMessage } from '../../diagram/canvas/letter';
import type { Size } from '../../../drawing/geometry';
import { useSize } from '../../../ui/use-size';
import { useOpenedCards } from '../../diagram/detail/open-cards';
import { useGuide } from '../../state/guide';
import { LoadError } from '../../state/loading/load-error';
import { NONE, useLab } from '../../state/run/store';
import { useOnStage } from '../../state/stage';
import styles from './scaled-diagram.module.css';
import { TOPOLOGY, viewBesideCode } from '../../state/view-choice';
import { nodesMentionedBy, onlyCards, rowLayout, withCards } from './slide-cards';
import { FittedViews } from './fitted-views';
import { useOpeningCards } from '../../views/use-opening-cards';
import { ViewLayout } from '../../views/view-layout';
import { useShownViews } from '../../views/use-shown-views';

/** Up to this many cards are shown in one row. */
const MAX_SINGLE_ROW_CARDS = 3;

/** The smallest size at which a diagram still shows everything important. */
function minimumSize(open: readonly string[], cards: number): Size {
  // In presentation mode, two views side by side show less detail, so that their text can be large.
  if (open.length > 1) return { width: 780, height: 340 };
  if (open[0] !== TOPOLOGY) return { width: 760, height: 330 };
  return cards <= MAX_SINGLE_ROW_CARDS
    ? { width: 290 * Math.max(2, cards), height: 262 }
    : { width: 780, height: 330 };
}

/** A speaker's own slide has taller charts, so its diagram is limited by height, and not by width. */
const OWN_SLIDE_MIN_SIZE: Size = { width: 780, height: 346 };

/** A user-built system has no curated selection of cards, so it needs space for all its lanes and components. */
function minimumSizeOfOwnSystem({ nodes }: Scenario): Size {
  const lanes = [...new Set(nodes.map(({ at }) => at[0]))].map(
    (x) => new Set(nodes.filter(({ at }) => at[0] === x).map(({ id, group }) => group ?? id)).size,
  );
  return { width: 150 * lanes.length, height: 90 * Math.max(...lanes) };
}

interface ScaledDiagramProps {
  /** Replaces the diagram, and is scaled like a diagram with few cards. */
  replacement?: ReactNode;
  /** The current slide of a guide. The diagram must include the cards that it mentions. */
  slide?: Stop;
  /** The diagram stands in a column beside the code. */
  isNarrow: boolean;
  /** The speaker has arranged this slide, so any of its views may be its subject. */
  isOwnSlide: boolean;
}

/** The open views and their layout, plus a row of cards to show above views that have none. */
function useSlideDiagram(slide: Stop | undefined, hasChart: boolean) {
  const { open, opening: defaultLayout } = useShownViews();
  const nodes = useLab((state) => state.opened?.nodes) ?? NONE;
  const hasCanvas = !hasChart && open.includes(TOPOLOGY);
  const layouts = useMemo((): { opening: Opening | null; row?: Opening } => {
    if (!slide) return { opening: defaultLayout };
    const { cards, nodes: highlighted = [] } = slide.look ?? {};
    if (hasCanvas && cards)
      return { opening: { ...onlyCards(defaultLayout, cards), view: defaultLayout?.view } };
    if (hasCanvas) return { opening: defaultLayout && withCards(defaultLayout, highlighted, nodes) };
    const ids = cards ?? (hasChart ? nodesMentionedBy(slide, nodes) : []);
    return { opening: defaultLayout, row: ids.length > 0 ? rowLayout(ids, nodes) : undefined };
  }, [slide, defaultLayout, nodes, hasCanvas, hasChart]);
  return { open, ...layouts };
}

/** A single view beside the code is laid out as on a phone of this width. */
const COLUMN_WIDTH = 360;

/** Scales content that takes the height it needs, and centres it. */
function Column({ size, children }: { size: Size; children: ReactNode }) {
  const content = useRef<HTMLDivElement>(null);
  const height = useSize(content)?.height ?? 0;
  const scale = Math.min(size.width / COLUMN_WIDTH, size.height / Math.max(1, height));
  const [left, top] = [(size.width - COLUMN_WIDTH * scale) / 2, (size.height - height * scale) / 2];
  return (
    <div
      ref={content}
      className={styles.column}
      data-scale={scale}
      style={{ width: COLUMN_WIDTH, left, top, scale }}
    >
      {children}
    </div>
  );
}

/** The open views, without controls, scaled to the available space. */
export function ScaledDiagram({ replacement, slide, isNarrow, isOwnSlide }: ScaledDiagramProps) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const { open, opening, row } = useSlideDiagram(slide, Boolean(replacement));
  const narrowView = viewBesideCode(open, opening);
  // The views of a lab's own guide are designed for the stage.
  const isUserChoice = useGuide(({ guide }) => !guide || guide.id === 'own') || isOwnSlide;
  const isFitted =
    !replacement &&
    (isNarrow ? open.length > 1 && (isOwnSlide || !opening) : isUserChoice && !opening && !row);
  const cards = useOpeningCards(opening);
  const isBlank = useOnStage((stage) => stage.isBlank);
  const missing = useLab((state) => state.missing);
  const nodes = useLab((state) => state.opened?.nodes);
  const shownNodes = nodes?.filter(({ id, group }) => !cards || cards.includes(id) || cards.includes(group));
  // Expanded cards need as much space as many collapsed ones.
  const cardCount = useOpenedCards(opening).length > 0 ? Infinity : (shownNodes?.length ?? 0);
  const minSize = replacement ? minimumSize([TOPOLOGY], row ? Infinity : 0) : minimumSize(open, cardCount);
  const ownScenario = useLab(({ labId, lab }) =>
    labId === OWN_LAB && !lab?.opening ? lab?.scenario : undefined,
  );
  const minimumSizes = ownScenario ? [minSize, minimumSizeOfOwnSystem(ownScenario)] : [minSize];
  if (isOwnSlide && cardCount > MAX_SINGLE_ROW_CARDS) minimumSizes.push(OWN_SLIDE_MIN_SIZE);
  const scale = size
    ? Math.min(...minimumSizes.flatMap(({ width, height }) => [size.width / width, size.height / height]))
    : 0;
  return (
    <div ref={box} className={styles.viewport}>
      {missing && <LoadError {...missing} />}
      {size && nodes && isFitted && (
        <FittedViews isStacked={isNarrow} size={size} open={open} opening={opening} cards={cards} />
      )}
      {size && nodes && isNarrow && !isFitted && (
        <Column size={size}>
          {!replacement && narrowView === TOPOLOGY ? (
            <ViewLayout width={COLUMN_WIDTH} open={[TOPOLOGY]} opening={opening} cards={cards} />
          ) : (
            <div className={styles.filled} style={{ height: (size.height * COLUMN_WIDTH) / size.width }}>
              {replacement ?? <ViewLayout open={[narrowView]} opening={null} cards={cards} />}
            </div>
          )}
        </Column>
      )}
      {size && nodes && !isNarrow && !isFitted && scale > 0 && (
        <div
          className={styles.scaled}
          data-scale={scale}
          style={{ width: size.width / scale, height: size.height / scale, scale }}
        >
          {row && (
            <div className={styles.row}>
              <Canvas cards={row.cards} opens={{ opening: row }} />
            </div>
          )}
          {replacement ?? <ViewLayout open={open} opening={opening} cards={cards} />}
        </div>
      )}
      {!isBlank && <ActionBar />}
      <ActionMenu />
      <ChosenMessage />
    </div>
  );
}
