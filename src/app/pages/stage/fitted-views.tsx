/** Views that were not designed to fit a slide. They are scaled down until every card is in sight. */
import { useCallback, useState, type ReactElement } from 'react';
import { classes } from '../../../ui/classes';
import type { Size } from '../../../drawing/geometry';
import { ViewLayout, type DiagramContent } from '../../views/view-layout';
import styles from './scaled-diagram.module.css';

/** The smallest sizes at which the views are laid out. */
const SINGLE: Size = { width: 960, height: 380 };
const SIDE_BY_SIDE: Size = { width: 960, height: 450 };
const STACKED: Size = { width: 580, height: 660 };

const SHRINK_FACTOR = 0.88;
const MAX_SHRINK_STEPS = 8;

interface FittedViewsProps extends DiagramContent {
  size: Size;
  /** Two views stand one above the other. */
  isStacked: boolean;
}

export function FittedViews({ size, isStacked, ...content }: FittedViewsProps): ReactElement {
  const key = JSON.stringify([size, isStacked, content]);
  const [shrunk, setShrunk] = useState({ key, steps: 0, tooSmall: null as Size | null });
  if (shrunk.key !== key) setShrunk({ key, steps: 0, tooSmall: null });
  const onPlaced = useCallback((needed: Size, available: Size): void => {
    if (needed.width <= available.width + 1 && needed.height <= available.height + 1) return;
    // The canvas may report again before it has measured its new size.
    setShrunk((last) =>
      last.tooSmall === available || last.steps === MAX_SHRINK_STEPS
        ? last
        : { ...last, steps: last.steps + 1, tooSmall: available },
    );
  }, []);
  const { width, height } = isStacked ? STACKED : content.open.length > 1 ? SIDE_BY_SIDE : SINGLE;
  const scale = Math.min(size.width / width, size.height / height) * SHRINK_FACTOR ** shrunk.steps || 1;
  return (
    <div
      className={styles.scaled}
      data-scale={scale}
      data-stacked={isStacked || undefined}
      style={{ width: size.width / scale, height: size.height / scale, scale }}
    >
      <ViewLayout {...content} className={classes(isStacked && styles.stacked)} canvas={{ onPlaced }} />
    </div>
  );
}
