/** The diagram of an embedded lab. It reports the height that the iframe needs to show everything without scrolling. */
import { ArrowDown } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { Button } from '../../../ui/button';
import { ActionMenu } from '../../diagram/canvas/action-menu';
import { ChosenMessage } from '../../diagram/canvas/letter';
import { useSize } from '../../../ui/use-size';
import { ErrorGuard } from '../../state/loading/guard';
import { LoadError } from '../../state/loading/missing';
import { useLab } from '../../state/run/store';
import { useShare } from '../../state/share';
import { useOpeningCards } from '../../views/opening';
import { useShownViews } from '../../views/use-shown-views';
import styles from './embed.module.css';
import { Picture } from '../../views/picture';
import { GOOD_HEIGHT, requestEmbedHeight, USABLE_HEIGHT } from '../../state/embed-height';

export function Room({ isLocked, chartsHeight }: { isLocked: boolean; chartsHeight: number }) {
  const room = useRef<HTMLDivElement>(null);
  const picture = useRef<HTMLDivElement>(null);
  const [roomSize, size] = [useSize(room), useSize(picture)];
  const { open, opening } = useShownViews();
  const cards = useOpeningCards(opening);
  const missing = useLab((state) => state.missing);
  const isOpen = useLab(({ opened }) => opened !== null);
  const awaitsGuide = useShare((share) => share.awaitsGuide);
  const isShown = isOpen && !awaitsGuide;
  const [isScrolled, setScrolled] = useState(false);
  const hasMore = !isScrolled && size && roomSize && size.height > roomSize.height;
  useEffect(() => {
    // After a change of width, wait for the layout to settle before measuring.
    const timer = setTimeout(() => {
      if (isShown && room.current && picture.current) reportNeed(room.current, picture.current, chartsHeight);
    }, 150);
    return () => {
      clearTimeout(timer);
    };
  }, [isShown, roomSize, size, chartsHeight]);
  return (
    <div
      ref={room}
      className={styles.room}
      role="group"
      aria-label="Picture"
      tabIndex={isLocked ? 0 : -1}
      onScroll={({ currentTarget }) => {
        setScrolled(currentTarget.scrollTop > 0);
      }}
    >
      <div
        ref={picture}
        inert={isLocked}
        className={styles.picture}
        // The wheel must scroll the page instead of zooming the diagram.
        onWheelCapture={(event) => {
          event.stopPropagation();
        }}
      >
        {missing && <LoadError {...missing} />}
        {size && size.width > 0 && isShown && (
          <ErrorGuard what="The picture">
            <Picture width={size.width} open={open} opening={opening} cards={cards} />
          </ErrorGuard>
        )}
      </div>
      {hasMore && (
        <div className={styles.more}>
          <Button
            size="small"
            onClick={() => room.current?.scrollBy({ top: roomSize.height, behavior: 'smooth' })}
          >
            More below <ArrowDown size={14} aria-hidden="true" />
          </Button>
        </div>
      )}
      <ActionMenu />
      <ChosenMessage />
    </div>
  );
}

function reportNeed(room: HTMLElement, picture: HTMLElement, chartsHeight: number): void {
  const below = room.parentElement?.nextElementSibling?.getBoundingClientRect().height ?? 0;
  // Briefly stop the diagram from stretching, to measure its minimum height.
  picture.style.flexGrow = '0';
  const least = picture.offsetHeight;
  picture.style.flexGrow = '';
  const fills = picture.querySelector('[data-fit="fills"]') !== null;
  const wanted = Math.max(least, fills ? GOOD_HEIGHT : 0, chartsHeight > 0 ? USABLE_HEIGHT : 0);
  requestEmbedHeight(window.innerWidth, wanted + chartsHeight + below + 1);
}
