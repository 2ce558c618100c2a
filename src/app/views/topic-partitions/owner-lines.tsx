/** Connects each partition's strip to the card of its consumer in the neighbouring node diagram. */
import { useEffect, useRef, useState } from 'react';
import type { Strip } from './strips';
import styles from './topic-partitions.module.css';

/** A card that is further away is not beside the strips. */
const NEAR_PX = 80;

/** The vertical centres of the cards just right of an element, by node id, in percent of the element's height. */
function cardsBeside(element: Element, canvas: Element): Record<string, number> {
  const { top, right, height } = element.getBoundingClientRect();
  const centres: Record<string, number> = {};
  for (const card of canvas.querySelectorAll<HTMLElement>('.react-flow__node')) {
    const box = card.getBoundingClientRect();
    if (height > 0 && Math.abs(box.left - right) < NEAR_PX)
      centres[card.dataset.id ?? ''] = (100 * (box.top + box.height / 2 - top)) / height;
  }
  return centres;
}

/** A line from each strip to the card of its owner, dotted while the owner does not read. */
export function OwnerLines({
  strips,
  colours,
}: {
  strips: readonly Strip[];
  colours: ReadonlyMap<string, string>;
}) {
  const box = useRef<HTMLDivElement>(null);
  const [cardCentres, setCardCentres] = useState<Record<string, number>>({});
  useEffect(() => {
    const element = box.current;
    const canvas = element?.closest('main')?.querySelector('.react-flow__viewport');
    if (!element || !canvas) return;
    const measure = (): void => {
      setCardCentres(cardsBeside(element, canvas));
    };
    const [moveObserver, sizeObserver] = [new MutationObserver(measure), new ResizeObserver(measure)];
    moveObserver.observe(canvas, { subtree: true, attributeFilter: ['style'] });
    sizeObserver.observe(element);
    return () => {
      moveObserver.disconnect();
      sizeObserver.disconnect();
    };
  }, []);
  return (
    <div
      ref={box}
      className={styles.ownerLines}
      data-wired={Object.keys(cardCentres).length > 0 || undefined}
    >
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        {strips.map(({ partition, owner, readers }) => {
          const card = cardCentres[owner];
          if (card === undefined) return null;
          const from = (100 * (partition + 0.5)) / strips.length;
          // Lines to one card end a little apart.
          const to = card + (from - card) / 6;
          const reads = readers.some(({ id }) => id === owner);
          return (
            <path
              key={partition}
              d={['M0', from, 'C50', from, 50, to, 100, to].join(' ')}
              stroke={colours.get(owner)}
              data-idle={!reads || undefined}
            />
          );
        })}
      </svg>
    </div>
  );
}
