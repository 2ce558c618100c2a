/** A sequence (space-time) diagram: the messages between nodes over time, with a vertical lifeline for each node. */
import { useState } from 'react';
import { useLab } from '../../state/run/store';
import { Diagram } from './diagram';
import { Loading } from '../frame';
import styles from './space-time.module.css';
import { Tools } from './tools';
import { EventList } from './event-list';

export function View() {
  const opened = useLab((state) => state.opened);
  const [showsText, setShowsText] = useState(false);
  if (!opened) return <Loading />;
  return (
    <section className={styles.view} aria-label="Sequence diagram">
      <Tools showsText={showsText} onShowsText={setShowsText} />
      <div className={styles.diagramArea}>
        <Diagram />
        {showsText && <EventList />}
      </div>
    </section>
  );
}
