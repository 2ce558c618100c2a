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
  part,
  readers,
  isDetailed,
  pinned,
  follows,
  onChoose,
  onWindow,
}: {
  part: StreamPicture;
  readers: readonly Reader[];
  isDetailed: boolean;
  /** The user has selected a version, so the list scrolls to it once. */
  pinned: boolean;
  /** The list stays at the end of the stream while the stream grows. */
  follows: boolean;
  onChoose: (version: number) => void;
  /** Called with the visible range; null stands for the newest events. */
  onWindow: (from: number | null, count: number) => void;
}) {
  const scroller = useRef<HTMLDivElement>(null);
  const height = useSize(scroller)?.height ?? 0;
  const { lastVersion, stream, state } = part;
  const chosen = state.version;
  const snapshots = new Set(part.snapshots);
  useEffect(() => {
    const box = scroller.current;
    if (follows && box) box.scrollTop = box.scrollHeight;
  }, [stream, follows, lastVersion, height]);
  useEffect(() => {
    const box = scroller.current;
    const to = box && pinned ? scrollTopToReveal(chosen, box.scrollTop, box.clientHeight) : null;
    if (box && to !== null) box.scrollTop = to;
  }, [stream, pinned, chosen]);
  const onScroll = (): void => {
    const box = scroller.current;
    if (!box) return;
    const { from, count } = windowAt(box.scrollTop, box.clientHeight);
    const atEnd = box.scrollTop + box.clientHeight >= box.scrollHeight - END_PX;
    onWindow(atEnd ? null : from, count);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const to = versionByKey(event.key, chosen, lastVersion, Math.floor(height / ROW_H) - 1);
    if (to === null || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    onChoose(to);
  };
  const isRendered = part.events.some(({ version }) => version === chosen);
  return (
    <div
      ref={scroller}
      className={styles.scroller}
      role="listbox"
      tabIndex={0}
      aria-label={`Events of ${stream}. Arrow keys choose a version.`}
      aria-activedescendant={isRendered ? rowId(chosen) : undefined}
      onScroll={onScroll}
      onKeyDown={onKeyDown}
    >
      <div className={styles.rows} role="presentation" style={{ height: lastVersion * ROW_H }}>
        {part.events.map((event) => (
          <Row
            key={event.version}
            event={event}
            newestSchema={part.newestSchema}
            last={lastVersion}
            chosen={chosen}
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
