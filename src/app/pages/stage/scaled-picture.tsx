/**
 * The diagram in presentation mode. It is laid out at the smallest usable size and then scaled up to fill the screen.
 */
import { useMemo, useRef, type ReactNode } from 'react';
import type { Stop } from '../../../scenario/guide';
import { OWN_LAB, type Scenario, type Opening } from '../../../scenario/types';
import { ActionMenu } from '../../diagram/canvas/action-menu';
import { Canvas } from '../../diagram/canvas/canvas';
import { ChosenMessage } from '../../diagram/canvas/letter';
import { useSize, type Size } from '../../../ui/use-size';
import { useOpenedCards } from '../../diagram/detail/open-cards';
import { LoadError } from '../../state/loading/missing';
import { NONE, useLab } from '../../state/run/store';
import styles from './scaled-diagram.module.css';
import { TOPOLOGY } from '../../state/view-choice';
import { nodesMentionedBy, onlyCards, rowLayout, withCards } from './stop-cards';
import { useOpeningCards } from '../../views/opening';
import { ViewLayout } from '../../views/picture';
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

/** A user-built system has no curated selection of cards, so it needs space for all its lanes and components. */
function minimumSizeOfOwnSystem({ nodes }: Scenario): Size {
  const lanes = [...new Set(nodes.map(({ at }) => at[0]))].map(
    (x) => new Set(nodes.filter(({ at }) => at[0] === x).map(({ id, group }) => group ?? id)).size,
  );
  return { width: 150 * lanes.length, height: 90 * Math.max(...lanes) };
}

interface ScaledPictureProps {
  /** Replaces the diagram, and is scaled like a diagram with few cards. */
  instead?: ReactNode;
  /** The current slide of a guide. The diagram must include the cards that it mentions. */
  stop?: Stop;
}

/** The open views and their layout, plus a row of cards to show above views that have none. */
function useStopDiagram(stop: Stop | undefined, hasChart: boolean) {
  const { open, opening: first } = useShownViews();
  const nodes = useLab((state) => state.opened?.nodes) ?? NONE;
  const hasCanvas = !hasChart && open.includes(TOPOLOGY);
  const pictures = useMemo((): { opening: Opening | null; row?: Opening } => {
    if (!stop) return { opening: first };
    const { cards, nodes: pointed = [] } = stop.look ?? {};
    if (hasCanvas && cards) return { opening: { ...onlyCards(first, cards), view: first?.view } };
    if (hasCanvas) return { opening: first && withCards(first, pointed, nodes) };
    const ids = cards ?? (hasChart ? nodesMentionedBy(stop, nodes) : []);
    return { opening: first, row: ids.length > 0 ? rowLayout(ids, nodes) : undefined };
  }, [stop, first, nodes, hasCanvas, hasChart]);
  return { open, ...pictures };
}

/** The open views, without controls, scaled to the available space. */
export function ScaledPicture({ instead, stop }: ScaledPictureProps) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const { open, opening, row } = useStopDiagram(stop, Boolean(instead));
  const cards = useOpeningCards(opening);
  const missing = useLab((state) => state.missing);
  const nodes = useLab((state) => state.opened?.nodes);
  const shown = nodes?.filter(({ id, group }) => !cards || cards.includes(id) || cards.includes(group));
  // Expanded cards need as much space as many collapsed ones.
  const count = useOpenedCards(opening).length > 0 ? Infinity : (shown?.length ?? 0);
  const least = instead ? minimumSize([TOPOLOGY], row ? Infinity : 0) : minimumSize(open, count);
  const own = useLab(({ labId, lab }) => (labId === OWN_LAB && !lab?.opening ? lab?.scenario : undefined));
  const minimumSizes = own ? [least, minimumSizeOfOwnSystem(own)] : [least];
  const scale = size
    ? Math.min(...minimumSizes.flatMap(({ width, height }) => [size.width / width, size.height / height]))
    : 0;
  return (
    <div ref={box} className={styles.viewport}>
      {missing && <LoadError {...missing} />}
      {size && nodes && scale > 0 && (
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
          {instead ?? <ViewLayout open={open} opening={opening} cards={cards} />}
        </div>
      )}
      <ActionMenu />
      <ChosenMessage />
    </div>
  );
}
