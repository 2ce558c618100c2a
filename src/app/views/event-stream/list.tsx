/** The virtualised, scrollable list of the event stream view. */
import { useEffect, useRef, type KeyboardEvent } from 'react';
import type { StreamPicture } from '../../../nodes/events/view';
import { useSize } from '../../../ui/use-size';
import styles from './event-stream.module.css';
import { Row } from './row';
import { ROW_H, rowId, scrollTopToReveal, versionByKey, windowAt } from './window';
import type { Reader } from './text';

/** When the list is scrolled this close to the end of the stream, it follows the end. */
const END_PX = ROW_H;

/** The events of a stream. Only the visible rows exist in the document. */
export function EventList({
  streamData,
  readers,
  isDetailed,
  hasSelection,
  followsEnd,
  onChoose,
  onWindow,
}: {
  streamData: StreamPicture;
  readers: readonly Reader[];
  isDetailed: boolean;
  /** The user has selected a version, so the list scrolls to it once. */
  hasSelection: boolean;
  /** The list stays at the end of the stream while the stream grows. */
  followsEnd: boolean;
  onChoose: (version: number) => void;
  /** Called with the visible range; null stands for the newest events. */
  onWindow: (from: number | null, count: number) => void;
}) {
  const scroller = useRef<HTMLDivElement>(null);
  const height = useSize(scroller)?.height ?? 0;
  const { lastVersion, stream, state } = streamData;
  const selectedVersion = state.version;
  const snapshots = new Set(streamData.snapshots);
  useEffect(() => {
    const box = scroller.current;
    if (followsEnd && box) box.scrollTop = box.scrollHeight;
  }, [stream, followsEnd, lastVersion, height]);
  useEffect(() => {
    const box = scroller.current;
    const to =
      box && hasSelection ? scrollTopToReveal(selectedVersion, box.scrollTop, box.clientHeight) : null;
    if (box && to !== null) box.scrollTop = to;
  }, [stream, hasSelection, selectedVersion]);
  // The list stops following its end while the mouse is on it, so that no row moves away before a click.
  const isHeld = useRef(false);
  const reportWindow = (): void => {
    const box = scroller.current;
    if (!box) return;
    const { from, count } = windowAt(box.scrollTop, box.clientHeight);
    const atEnd = box.scrollTop + box.clientHeight >= box.scrollHeight - END_PX;
    onWindow(atEnd && !isHeld.current ? null : from, count);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const to = versionByKey(event.key, selectedVersion, lastVersion, Math.floor(height / ROW_H) - 1);
    if (to === null || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    onChoose(to);
  };
  const isRendered = streamData.events.some(({ version }) => version === selectedVersion);
  return (
    <div
      ref={scroller}
      className={styles.scroller}
      role="listbox"
      tabIndex={0}
      aria-label={`Events of ${stream}. Arrow keys choose a version.`}
      aria-activedescendant={isRendered ? rowId(selectedVersion) : undefined}
      onScroll={reportWindow}
      onWheel={() => {
        isHeld.current = false;
      }}
      onPointerEnter={({ pointerType }) => {
        isHeld.current = followsEnd && pointerType === 'mouse';
        if (isHeld.current) reportWindow();
      }}
      onPointerLeave={() => {
        if (isHeld.current && !hasSelection) onWindow(null, windowAt(0, height).count);
        isHeld.current = false;
      }}
      onKeyDown={onKeyDown}
    >
      <div className={styles.rows} role="presentation" style={{ height: lastVersion * ROW_H }}>
        {streamData.events.map((event) => (
          <Row
            key={event.version}
            event={event}
            newestSchema={streamData.newestSchema}
            last={lastVersion}
            chosen={selectedVersion}
            isDetailed={isDetailed}
            isSnapshot={snapshots.has(event.version)}
            readers={readers
              .filter(({ version }) => version === event.version)
              .map(({ id }) => id)
              .join(' ')}
            onChoose={onChoose}
          />
        ))}
      </div>
    </div>
  );
}
