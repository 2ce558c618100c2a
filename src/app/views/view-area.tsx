import { useRef, useState, type ReactNode } from 'react';
import type { Opening } from '../../scenario/types';
import { classes } from '../../ui/classes';
import { Group, Panel, Separator } from '../../ui/panels';
import { ActionMenu } from '../diagram/canvas/action-menu';
import { Canvas } from '../diagram/canvas/canvas';
import { ChosenMessage } from '../diagram/canvas/letter';
import { Legend } from '../diagram/canvas/legend';
import { QuietButtons } from '../diagram/canvas/quiet-buttons';
import { Upcoming } from '../diagram/canvas/upcoming';
import { Guard } from '../state/loading/guard';
import { Missing } from '../state/loading/missing';
import { part } from '../state/loading/part';
import { useLab } from '../state/run/store';
import { useSize, type Size } from '../../ui/use-size';
import { useShare } from '../state/share';
import { WIDE } from '../state/sheet';
import { useMedia } from '../../ui/use-media';
import { shareOf, useOpeningCards } from './opening';
import { TOPOLOGY } from '../state/view-choice';
import { ViewButtons } from './view-buttons';
import { useShownViews } from './use-shown-views';
import { VIEWS } from './views';
import styles from './view-area.module.css';

const RunCaption = part('The name of the run', async () => (await import('./twin/run-caption')).RunCaption, {
  waiting: null,
});

/** The canvas, and at most one more view beside it. */
export function ViewArea({ tools }: { tools: ReactNode }) {
  const missing = useLab((state) => state.missing);
  const awaitsGuide = useShare((share) => share.awaitsGuide);
  const wide = useMedia(WIDE);
  const bar = useRef<HTMLDivElement>(null);
  const barSize = useSize(bar);
  const [height, setHeight] = useState(0);
  const views = useShownViews();
  const { open, opening } = views;
  const cards = useOpeningCards(opening);
  if (missing) {
    return (
      <main className={styles.missing}>
        <Missing {...missing} />
      </main>
    );
  }
  // The picture alone keeps its corner free for the bar. Other views end above it.
  const isOver = wide && open.length === 1 && open[0] === TOPOLOGY;
  return (
    <main
      className={classes(
        styles.area,
        isOver && styles.over,
        open.some((id) => id !== TOPOLOGY) && styles.column,
        opening?.view && styles.first,
        awaitsGuide && styles.unseen,
      )}
      style={{ ['--picture' as string]: `${Math.ceil(height)}px` }}
    >
      <Group orientation="horizontal" className={styles.group}>
        {open.map((id, index) => (
          <ViewPanel
            key={id}
            id={id}
            isDivided={index > 0 && !opening}
            share={shareOf(id, opening)}
            cards={cards}
            opening={opening}
            captioned={open.includes('twin')}
            corner={isOver ? barSize : null}
            onHeight={setHeight}
          />
        ))}
      </Group>
      <div ref={bar} className={styles.bar}>
        <QuietButtons />
        <Upcoming />
        <ViewButtons {...views} />
        {tools}
        <Legend />
      </div>
      <ActionMenu />
      <ChosenMessage />
    </main>
  );
}

interface ViewPanelProps {
  id: string;
  /** A separator stands before it. The parts of a first picture have none. */
  isDivided: boolean;
  share: number | undefined;
  /** Ids of the nodes and groups that the canvas is limited to. */
  cards: readonly string[] | null;
  opening: Opening | null;
  /** The canvas has a caption that names its run. */
  captioned: boolean;
  /** The lower left corner of the canvas that is covered. */
  corner: Size | null;
  onHeight: (height: number) => void;
}

function ViewPanel({ id, isDivided, share, cards, opening, captioned, corner, onHeight }: ViewPanelProps) {
  const Component = VIEWS[id];
  // Without a run, a view would say that the system lacks its parts.
  const isOpen = useLab(({ opened }) => opened !== null);
  return (
    <>
      {isDivided && <Separator aria-label="Resize the views" />}
      <Panel id={id} minSize={id === TOPOLOGY ? '268px' : '200px'} share={share}>
        {id === TOPOLOGY && (
          <Guard what="The topology">
            <Canvas
              cards={cards}
              opens={{ opening }}
              corner={corner}
              onHeight={onHeight}
              caption={captioned ? <RunCaption side="own" /> : undefined}
            />
          </Guard>
        )}
        {id !== TOPOLOGY && Component && isOpen && <Component />}
      </Panel>
    </>
  );
}
