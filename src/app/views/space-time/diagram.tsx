/** The canvas of the sequence diagram, with its keyboard navigation, tooltip and status messages. */
import { useEffect, useRef, type KeyboardEvent, type ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { formatMoment, formatSpan } from '../../../drawing/text/format';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { useWhy } from '../../state/why/store';
import { SpaceTimeFeed } from './feed';
import { listenToGestures } from './gestures';
import { timeToY } from './geometry';
import { Painter } from './painter';
import { flightAt, adjacentEvent, eventsIn } from './rows';
import styles from './space-time.module.css';
import {
  clearPaletteCache,
  seekToEvent,
  followPlayhead,
  currentViewport,
  nowUs,
  panBy,
  currentScene,
  scrollToTime,
  scrollToTimes,
  shownNodes,
  resetForLab,
  useSpaceTime,
} from './store';

const MAX_TARGET_PX = 120;

/** The diagram on one canvas. All actions are possible by pointer and by keys. */
export function Diagram() {
  const box = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    if (!box.current || !canvas.current) return;
    return connectCanvas(box.current, canvas.current);
  }, []);
  return (
    <div
      ref={box}
      className={styles.diagram}
      role="application"
      tabIndex={0}
      aria-label="Sequence diagram. Arrow keys move between events, Enter goes to one."
      onKeyDown={onKey}
      onFocus={({ currentTarget }) => {
        if (currentTarget.matches(':focus-visible'))
          useSpaceTime.setState((state) => ({ chosen: state.chosen ?? newestEvent() }));
      }}
    >
      <canvas ref={canvas} className={styles.canvas} />
      <Lifelines />
      <EventTooltip />
      <SelectionAnnouncement />
      <MissingDataNote />
    </div>
  );
}

/**
 * Repaints the canvas and fetches data when the run, the size, the theme or the user's settings change.
 * @returns a cleanup function
 */
function connectCanvas(box: HTMLElement, canvas: HTMLCanvasElement): () => void {
  const painter = new Painter(canvas);
  const feed = new SpaceTimeFeed();
  const onChange = (): void => {
    resetForLab(useLab.getState());
    followPlayhead();
    feed.scheduleRefresh();
    painter.repaint();
  };
  const observer = new ResizeObserver(() => {
    useSpaceTime.setState({ width: box.clientWidth, height: box.clientHeight });
  });
  observer.observe(box);
  const themeObserver = new MutationObserver(() => {
    clearPaletteCache();
    painter.repaint();
  });
  themeObserver.observe(document.documentElement, { attributeFilter: ['data-theme'] });
  clearPaletteCache();
  const cleanups = [
    controller.frames.subscribe(onChange),
    useLab.subscribe(onChange),
    useSpaceTime.subscribe(onChange),
    useWhy.subscribe(({ chain }) => {
      if (chain) scrollToTimes(chain.steps.map(({ atUs }) => atUs));
      onChange();
    }),
    listenToGestures(box),
  ];
  onChange();
  return () => {
    for (const cleanup of cleanups) cleanup();
    observer.disconnect();
    themeObserver.disconnect();
    feed.stop();
    painter.stop();
  };
}

function loadedEvents() {
  const { data } = useSpaceTime.getState();
  if (!data) return [];
  const { filter, nodes } = currentScene();
  return eventsIn(data, { fromUs: data.fromUs, toUs: Math.min(data.toUs, nowUs()) }, filter, nodes);
}

function newestEvent() {
  return loadedEvents().at(-1) ?? null;
}

const KEY_DIRECTIONS = {
  ArrowUp: 'up',
  ArrowDown: 'down',
  ArrowLeft: 'left',
  ArrowRight: 'right',
  Home: 'first',
  End: 'last',
} as const;

function onKey(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const { chosen, height } = useSpaceTime.getState();
  if (event.key === 'Enter' && chosen) seekToEvent(chosen);
  else if (event.key === 'PageUp') panBy(0, height / 2);
  else if (event.key === 'PageDown') panBy(0, -height / 2);
  else if (Object.hasOwn(KEY_DIRECTIONS, event.key)) {
    const direction = KEY_DIRECTIONS[event.key as keyof typeof KEY_DIRECTIONS];
    const target = adjacentEvent(loadedEvents(), chosen, direction, shownNodes(useLab.getState()));
    if (target) {
      useSpaceTime.setState({ chosen: target });
      scrollToTime(target.atUs);
    }
  } else return;
  event.preventDefault();
}

/** Marks each node's lifeline for the fault tools, which cannot see what the canvas paints. */
function Lifelines(): ReactNode {
  const nodes = useLab(({ opened }) => opened?.nodes);
  const xs = useSpaceTime(useShallow(() => [...currentViewport().xs]));
  const width = useSpaceTime(() => Math.min(MAX_TARGET_PX, currentViewport().laneWidth));
  return xs.map(
    (left, i) =>
      !Number.isNaN(left) && (
        <i key={i} className={styles.lifeline} data-draws={nodes?.[i]?.id} style={{ left, width }} />
      ),
  );
}

/** The tooltip for the event under the pointer. */
function EventTooltip() {
  const hover = useSpaceTime((state) => state.hover);
  if (!hover) return null;
  const viewport = currentViewport();
  const x = viewport.xs[hover.node] ?? viewport.width / 2;
  const y = timeToY(viewport, hover.atUs);
  const isOnRight = x > viewport.width * 0.55;
  const isNearBottom = y > viewport.height * 0.75;
  return (
    <div
      className={styles.tip}
      aria-hidden="true"
      style={{
        [isOnRight ? 'right' : 'left']: `${Math.round(isOnRight ? viewport.width - x + 14 : x + 14)}px`,
        [isNearBottom ? 'bottom' : 'top']:
          `${Math.round(isNearBottom ? viewport.height - y + 10 : y + 10)}px`,
      }}
    >
      <p>{hover.text}</p>
      <p className={styles.tipTime}>
        {formatMoment(hover.atUs)}
        <FlightTime row={hover.row} />
      </p>
    </div>
  );
}

/** The time between the sending of a message and its end. */
function FlightTime({ row }: { row: number }) {
  const data = useSpaceTime((state) => state.data);
  if (!data || row < 0 || flightAt(data, row, 'endEvent') < 0) return null;
  const tookUs = flightAt(data, row, 'endUs') - flightAt(data, row, 'sentUs');
  return <>, took {formatSpan(tookUs)}</>;
}

/** Describes the selected event for screen readers. */
function SelectionAnnouncement() {
  const chosen = useSpaceTime((state) => state.chosen);
  return (
    <p className="visually-hidden" role="status">
      {chosen ? `${formatMoment(chosen.atUs)}: ${chosen.text}` : ''}
    </p>
  );
}

/** Explains why a part of the trace is not shown. */
function MissingDataNote() {
  const missing = useSpaceTime((state) => state.data?.missing ?? null);
  const rebuilding = useSpaceTime((state) => state.rebuilding);
  const running = useLab((state) => state.life === 'running');
  const text = rebuilding
    ? 'Rebuilding this range by replay…'
    : missing === 'limit'
      ? 'There are too many events to show: zoom in to see all.'
      : missing === 'old' && running
        ? 'Events before the stored trace are rebuilt when you pause.'
        : '';
  return text === '' ? null : <p className={styles.note}>{text}</p>;
}
