/** The text alternative to the sequence diagram. */
import { useMemo } from 'react';
import { classes } from '../../../ui/classes';
import { formatMoment } from '../../../drawing/text/format';
import { NONE, useLab } from '../../state/run/store';
import { visibleRange } from './geometry';
import { eventsIn } from './rows';
import styles from './space-time.module.css';
import { seekToEvent, currentViewport, useSpaceTime } from './store';

/** The maximum number of sentences. */
const MAX_SENTENCES = 200;

/** The visible events as sentences, in the order of time. A click on a sentence goes to its moment. */
export function EventList() {
  const data = useSpaceTime((spaceTime) => spaceTime.data);
  // Quantised, so that the list is recomputed after scrolling an eighth of the visible range, not on every frame.
  const topStep = useSpaceTime((spaceTime) =>
    Math.round((8 * spaceTime.topUs) / (spaceTime.usPerPx * Math.max(1, spaceTime.height))),
  );
  const types = useSpaceTime((spaceTime) => spaceTime.types);
  const hiddenNodes = useSpaceTime((spaceTime) => spaceTime.nodes);
  const collapsed = useSpaceTime((spaceTime) => spaceTime.collapsed);
  const nodes = useLab((state) => state.opened?.nodes) ?? NONE;
  const now = useLab((state) => state.position);
  const events = useMemo(() => {
    if (!data || Number.isNaN(topStep)) return [];
    const { fromUs, toUs } = visibleRange(currentViewport());
    const filter = { types, nodes: hiddenNodes, collapsed };
    return eventsIn(data, { fromUs, toUs: Math.min(toUs, now.us) }, filter, nodes);
  }, [data, topStep, types, hiddenNodes, collapsed, nodes, now.us]);
  const omittedCount = Math.max(0, events.length - MAX_SENTENCES);
  return (
    <ol className={styles.eventList} aria-label="Visible events in the order of time">
      {omittedCount > 0 && <li className={styles.listNote}>{omittedCount} earlier visible events</li>}
      {events.slice(omittedCount).map((item, i) => (
        <li key={`${item.event} ${item.row} ${i}`}>
          <button
            type="button"
            className={classes(
              styles.eventRow,
              styles[item.tone],
              item.event === now.events && styles.current,
            )}
            aria-current={item.event === now.events ? 'true' : undefined}
            onClick={() => {
              seekToEvent(item);
            }}
          >
            <span className={styles.eventTime}>{formatMoment(item.atUs)}</span>
            {item.text}
          </button>
        </li>
      ))}
      {events.length === 0 && <li className={styles.listNote}>There are no events in the visible range.</li>}
    </ol>
  );
}
