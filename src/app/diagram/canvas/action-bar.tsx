/** Positions the action bar (crash, slow, cut and so on) next to the selected node or link. */
import { ViewportPortal } from '@xyflow/react';
import { useEffect } from 'react';
import { classes } from '../../../ui/classes';
import { BAR } from '../layout/bars';
import type { Card, Diagram } from '../layout/types';
import { useLab } from '../../state/run/store';
import { TOUCH_SCREEN } from '../../state/sheet';
import { useMedia } from '../../../ui/use-media';
import { ActionButtons } from './action-buttons';
import styles from './action-bar.module.css';
import { useBarPlacement } from './bar-place';
import { middlePoint, boxesOverlap } from './geometry';
import type { Cable } from './scene';
import { showsMainValues } from './shows-main-values';

/** The minimum diagram width at which a node's main values fit beside its action bar. */
const MIN_WIDTH = 560;
/** The bar in the header of an expanded card: the minimum card width, the bar's width, and the close button's. */
const IN_HEADER = { from: 720, width: 288, button: 44 };
const LINK_BAR = { width: 264, height: 36 };

/** Renders nothing when there is no room, because the bar must never shift the diagram. See `bar-place.ts`. */
export function ActionBar({ diagram, cables }: { diagram: Diagram; cables: readonly Cable[] }) {
  const selection = useLab((state) => state.selection);
  // A server's main values need room beside its bar, and so does the next-message card while the user steps.
  const lacksRoom = useLab(
    (state) => showsMainValues(state) && (state.step !== null || diagram.width < MIN_WIDTH),
  );
  const isNarrow = diagram.width < BAR.widths[0];
  const barBox =
    useMedia(TOUCH_SCREEN) || lacksRoom || isNarrow ? null : findBarBox(selection, diagram, cables);
  const isAtSelection = barBox !== null;
  useEffect(() => {
    useBarPlacement.setState({ isAtSelection });
    return () => {
      useBarPlacement.setState({ isAtSelection: false });
    };
  }, [isAtSelection]);
  if (!barBox || !selection || selection.kind === 'message') return null;
  return (
    <ViewportPortal>
      <div
        className={classes(styles.anchor, barBox.x + barBox.width < BAR.widths[0] && styles.atEdge)}
        style={{ transform: `translate(${barBox.x}px, ${barBox.y}px)`, width: barBox.width }}
      >
        <ActionButtons about={selection} />
      </div>
    </ViewportPortal>
  );
}

/** A wide expanded card with no room around it has the bar in its header, left of the collapse button. */
function boxInHeader({ level, x, y, width }: Card): { x: number; y: number; width: number } | null {
  if (level !== 'opened' || width < IN_HEADER.from) return null;
  return { x: x + width - IN_HEADER.width - IN_HEADER.button, y: y + 2, width: IN_HEADER.width };
}

function findBarBox(
  selection: ReturnType<typeof useLab.getState>['selection'],
  { cards, width, height }: Diagram,
  cables: readonly Cable[],
): { x: number; y: number; width: number } | null {
  if (selection?.kind === 'node') {
    const card = cards.find(({ nodes }) => nodes.includes(selection.id));
    return card ? (card.bar ?? boxInHeader(card)) : null;
  }
  if (selection?.kind !== 'link') return null;
  const cable = cables.find(({ a, b }) => a === selection.from && b === selection.to);
  if (!cable) return null;
  const middle = middlePoint(cable.curves);
  const clamp = (value: number, most: number): number => Math.max(0, Math.min(most, value));
  const x = clamp(middle.x - LINK_BAR.width / 2, width - LINK_BAR.width);
  const y = clamp(middle.y + 14, height - LINK_BAR.height);
  const coversCard = cards.some((card) => boxesOverlap(card, { x, y, ...LINK_BAR }));
  return coversCard ? null : { x, y, width: LINK_BAR.width };
}
