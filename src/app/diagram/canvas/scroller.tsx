/** Gives a diagram scroll bars when even its most compact layout is larger than the space for it. */
import type { ReactNode, RefObject } from 'react';
import styles from './canvas.module.css';
import type { Size } from '../../../drawing/geometry';

interface ScrollerProps {
  /** The element whose size the layout gets. It is outside the scroll bars, so that they cannot change the layout. */
  area: RefObject<HTMLDivElement | null>;
  overflow: Size | null;
  children: ReactNode;
}

export function Scroller({ area, overflow, children }: ScrollerProps) {
  return (
    <div className={styles.viewport}>
      <div ref={area} className={styles.layoutArea} />
      <div
        className={styles.scroller}
        style={
          overflow
            ? {
                overflow: 'auto',
                gridTemplateRows: `minmax(${overflow.height}px, 1fr)`,
                gridTemplateColumns: `minmax(calc(${overflow.width}px + 2 * var(--margin)), 1fr)`,
              }
            : undefined
        }
      >
        {children}
      </div>
    </div>
  );
}
