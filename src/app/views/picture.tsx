/** The open views beside each other. The page, the stage, embeds, films and the gallery all draw them with it. */
import { Fragment, useCallback, useState, type ComponentProps } from 'react';
import type { Opening } from '../../scenario/types';
import { classes } from '../../ui/classes';
import { Separator } from '../../ui/panels';
import type { Size } from '../../ui/use-size';
import { Canvas } from '../diagram/canvas/canvas';
import { GOOD_HEIGHT } from '../state/embed-height';
import { ErrorGuard } from '../state/loading/guard';
import { useLab } from '../state/run/store';
import { TOPOLOGY } from '../state/view-choice';
import styles from './picture.module.css';
import { VIEWS } from './views';

/** From this width on two views stand side by side. */
const SIDE_BY_SIDE = 670;
/** Below this width the canvas puts its cards in rows, and is as high as they are. */
const ROWS = 560;
/** The canvas keeps this much of its width free. */
const EDGES = 8;

export interface DiagramContent {
  open: readonly string[];
  opening: Opening | null;
  /** Ids of the nodes and groups that the canvas is limited to. */
  cards: readonly string[] | null;
}

interface PictureProps extends DiagramContent {
  /** With a width, the views reflow for it, and take more height where they need it. Without, they fill their room. */
  width?: number;
  /** The user can move the border between the views. */
  isResizable?: boolean;
  className?: string;
  canvas?: Pick<ComponentProps<typeof Canvas>, 'caption' | 'corner' | 'opens'>;
}

/** Style sheets find each view by `data-panel`, and the height that the cards ask for in `--picture`. */
export function Picture({ open, opening, cards, width, isResizable, className, canvas }: PictureProps) {
  // Without a run, a view would say that the system lacks its parts.
  const isOpen = useLab(({ opened }) => opened !== null);
  const reflows = width !== undefined;
  const { height, asRows, onPlaced } = useAsked(
    reflows ? JSON.stringify([width, open, opening, cards]) : null,
  );
  const isStacked = reflows && width < (open.length > 1 ? SIDE_BY_SIDE : ROWS + EDGES);
  return (
    <div
      className={classes(styles.picture, reflows && styles.reflows, !opening && styles.chosen, className)}
      style={{ ['--picture' as string]: `${height}px` }}
      data-fit={isStacked ? 'stacked' : 'fills'}
      data-columns={(reflows && width >= ROWS + EDGES && !asRows) || undefined}
    >
      {open.map((id, index) => {
        const View = VIEWS[id];
        const maxWidth = id === TOPOLOGY && asRows ? ROWS - 1 : undefined;
        return (
          <Fragment key={id}>
            {isResizable && index > 0 && <Separator aria-label="Resize the views" />}
            <div
              data-panel={id}
              style={{ flex: isStacked ? 'none' : `${shareOf(id, opening)} 1 0px`, maxWidth }}
            >
              {id === TOPOLOGY && (
                <ErrorGuard what="The topology">
                  <Canvas cards={cards} opens={{ opening }} onPlaced={onPlaced} {...canvas} />
                </ErrorGuard>
              )}
              {View && isOpen && <View />}
            </div>
          </Fragment>
        );
      })}
    </div>
  );
}

/** The part of the width that a view has. */
function shareOf(id: string, opening: Opening | null): number {
  if (!opening?.view) return 1;
  return id === opening.view.id ? opening.view.share : 1 - opening.view.share;
}

/**
 * The room that the cards ask for: a height, and rows where columns are too wide.
 * @param about names what is reflowed, so that other content asks anew; null when nothing reflows
 */
function useAsked(about: string | null) {
  const [asked, setAsked] = useState({ about, height: 0, asRows: false });
  const onPlaced = useCallback(
    (picture: Size, room: Size) => {
      setAsked((before) => {
        const known = before.about === about ? before : { about, height: 0, asRows: false };
        const inColumns = about !== null && room.width >= ROWS;
        if (inColumns && picture.width > room.width + 1) return { about, height: 0, asRows: true };
        if (inColumns && picture.height <= room.height + 1) return known;
        // Columns that overflow have their lowest cards, in which too little fits.
        const height = Math.max(Math.ceil(picture.height), inColumns ? GOOD_HEIGHT : 0);
        return height === known.height ? known : { ...known, height };
      });
    },
    [about],
  );
  return { ...(asked.about === about ? asked : { height: 0, asRows: false }), onPlaced };
}
