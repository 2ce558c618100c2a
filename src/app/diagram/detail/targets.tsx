/** Makes the nodes and links that a drawing shows clickable. The drawing itself may be painted on a canvas. */
import { useNodesStore } from '@xyflow/react';
import type { MouseEvent } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { presentNodes } from '../../state/run/nodes';
import { useLab } from '../../state/run/store';
import { keyOf, selectSpot, type NodeOrLink } from '../canvas/anchor';
import type { Cable } from '../../../drawing/diagram/scene';
import type { Card } from '../../../drawing/layout/types';
import type { Mark } from '../../../drawing/widgets/marks';
import styles from './detail.module.css';
import { arrowTargets, nodeBoxes } from './hit';

function selectHandlers(selection: NodeOrLink) {
  const selectIt = (event: MouseEvent<SVGElement>): void => {
    const thing = event.currentTarget;
    selectSpot(selection, thing.ownerSVGElement ?? thing, event, thing);
  };
  return {
    onContextMenu: selectIt,
    onClick: (event: MouseEvent<SVGElement>): void => {
      event.stopPropagation();
      selectIt(event);
    },
  };
}

/** The nodes that a card draws and that have no card of their own: members of a group, or hidden nodes. */
export function NodeTargets({ marks }: { marks: readonly Mark[] }) {
  const cards = useNodesStore(({ nodes }) => nodes);
  const ids = useLab(
    useShallow((state) => presentNodes(state).filter((id) => !cards.some((card) => card.id === id))),
  );
  const selected = useLab(({ selection }) => (selection?.kind === 'node' ? selection.id : null));
  if (ids.length === 0) return null;
  return [...nodeBoxes(marks, ids)].map(([id, box]) => (
    <rect
      key={id}
      {...box}
      rx={Math.abs(box.width - box.height) < 1 ? box.width / 2 : 8}
      className={styles.member}
      data-member={id}
      data-selected={id === selected || undefined}
      {...selectHandlers({ kind: 'node', id })}
    />
  ));
}

interface ArrowTargetsProps {
  marks: readonly Mark[];
  cards: readonly Card[];
  cables: readonly Cable[];
}

/** An arrow of a traced message is drawn in place of its link, so a click on it selects the link. */
export function ArrowTargets({ marks, cards, cables }: ArrowTargetsProps) {
  return arrowTargets(marks, cards, cables).map(({ box, from, to }, i) => {
    const link = { kind: 'link', from, to } as const;
    return (
      <rect key={i} {...box} className={styles.arrow} data-link={keyOf(link)} {...selectHandlers(link)} />
    );
  });
}
