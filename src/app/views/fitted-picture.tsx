import { useCallback, useState, type CSSProperties } from 'react';
import type { Opening } from '../../scenario/types';
import { classes } from '../../ui/classes';
import { Canvas } from '../diagram/canvas/canvas';
import type { Picture } from '../diagram/layout/types';
import { TOPOLOGY } from '../state/view-choice';
import { shareOf } from './opening';
import { VIEWS } from './views';
import styles from './fitted-picture.module.css';
import { GOOD_HEIGHT } from '../state/embed-height';

/** From this width on two views stand side by side. */
const SIDE_BY_SIDE = 670;
/** Below this width the canvas puts its cards in rows, and is as high as they are. */
const ROWS = 560;
/** The canvas keeps this much of its width free. */
const EDGES = 8;

export interface Shown {
  open: readonly string[];
  opening: Opening | null;
  cards: readonly string[] | null;
}

/**
 * The open views at their own size, laid out for a width. It fills the height that it gets, and takes more where its
 * parts need it.
 */
export function FittedPicture({ width, ...shown }: Shown & { width: number }) {
  const { open, opening } = shown;
  const isStacked = width < (open.length > 1 ? SIDE_BY_SIDE : ROWS + EDGES);
  return (
    <div className={classes(styles.views, isStacked && styles.stacked)} data-fills={!isStacked || undefined}>
      {open.map((id) => {
        const View = VIEWS[id];
        const style = { flexGrow: isStacked ? 0 : (shareOf(id, opening) ?? 1) };
        if (id === TOPOLOGY) return <Cards key={id} {...shown} width={width} style={style} />;
        return (
          <div key={id} className={classes(styles.view, !opening && styles.chosen)} style={style}>
            {View && <View />}
          </div>
        );
      })}
    </div>
  );
}

/** The room that the cards have asked for. */
interface Asked {
  about: string;
  height: number;
  /** Columns are too wide. */
  asRows: boolean;
}

function Cards({ width, style, open, opening, cards }: Shown & { width: number; style: CSSProperties }) {
  const about = JSON.stringify([width, open, opening, cards]);
  const [asked, setAsked] = useState<Asked>();
  const onPlaced = useCallback(
    (picture: Picture, room: { width: number; height: number }) => {
      setAsked((before) => {
        const known = before?.about === about ? before : { about, height: 0, asRows: false };
        if (room.width >= ROWS && picture.width > room.width + 1) return { about, height: 0, asRows: true };
        const isRows = room.width < ROWS;
        const isHigher = isRows || picture.height > room.height + 1;
        // Columns that overflow have their lowest cards, in which too little fits.
        const height = Math.max(Math.ceil(picture.height), isRows ? 0 : GOOD_HEIGHT);
        return isHigher && height !== known.height ? { ...known, height } : known;
      });
    },
    [about],
  );
  const { height = 0, asRows = false } = asked?.about === about ? asked : {};
  return (
    <div
      className={styles.cards}
      data-columns={(width >= ROWS + EDGES && !asRows) || undefined}
      style={{
        ...style,
        ['--asked' as string]: `${height}px`,
        maxWidth: asRows ? ROWS - 1 : undefined,
      }}
    >
      <div>
        <Canvas cards={cards} opens={{ opening }} onPlaced={onPlaced} />
      </div>
    </div>
  );
}
