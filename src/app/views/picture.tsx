/** Lays out the open views side by side or stacked. The lab page, the stage, embeds, films and the gallery use it. */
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

/** The minimum width, in pixels, at which two views are placed side by side. */
const SIDE_BY_SIDE = 670;
/** Below this width the canvas arranges its cards in rows, and takes the height that they need. */
const ROWS = 560;
/** The horizontal padding of the canvas, in pixels. */
const EDGES = 8;

export interface DiagramContent {
  open: readonly string[];
  opening: Opening | null;
  /** Ids of the nodes and groups that the canvas is limited to. */
  cards: readonly string[] | null;
}

interface PictureProps extends DiagramContent {
  /** With a width, the views reflow to it and grow in height as needed. Without one, they fill their container. */
  width?: number;
  /** The user can move the border between the views. */
  isResizable?: boolean;
  className?: string;
  canvas?: Pick<ComponentProps<typeof Canvas>, 'caption' | 'corner' | 'opens'>;
}

/** Style sheets select each view by `data-panel`, and read the height that the cards need from `--picture`. */
export function Picture({ open, opening, cards, width, isResizable, className, canvas }: PictureProps) {
  // Until the run has opened, a view would wrongly report that the system lacks the nodes it shows.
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

/** The fraction of the total width that a view gets. */
function shareOf(id: string, opening: Opening | null): number {
  if (!opening?.view) return 1;
  return id === opening.view.id ? opening.view.share : 1 - opening.view.share;
}

/**
 * The space that the diagram's cards need: a height, and whether to use rows because columns are too wide.
 * @param contentKey identifies the reflowed content, so that new content is measured again; null when nothing reflows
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
        // When columns overflow, the cards are already at their minimum height, which shows too little.
        const height = Math.max(Math.ceil(picture.height), inColumns ? GOOD_HEIGHT : 0);
        return height === known.height ? known : { ...known, height };
      });
    },
    [about],
  );
  return { ...(asked.about === about ? asked : { height: 0, asRows: false }), onPlaced };
}
