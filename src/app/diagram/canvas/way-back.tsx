/** The button that brings back a diagram which was panned or zoomed out of sight. */
import { useViewportStore } from '@xyflow/react';
import { Scan } from 'lucide-react';
import type { Box } from '../../../drawing/geometry';
import { Button } from '../../../ui/button';
import styles from './canvas.module.css';
import { isOutOfSight, requestFit } from './fit';

export function WayBack({ cards }: { cards: readonly Box[] }) {
  const isLost = useViewportStore(({ transform: [x, y, zoom], width, height }) =>
    isOutOfSight(cards, { x: -x / zoom, y: -y / zoom, width: width / zoom, height: height / zoom }),
  );
  if (!isLost) return null;
  return (
    <Button look="primary" className={styles.wayBack} onClick={requestFit}>
      <Scan size={16} aria-hidden="true" /> Back to the diagram
    </Button>
  );
}
