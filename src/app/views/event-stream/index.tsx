/** A view of the event stream of one aggregate in an event store, and of its state at any version. */
import { useCallback, useState } from 'react';
import type { EventStream, StreamPicture } from '../../../nodes/events/view';
import { NONE, useLab } from '../../state/run/store';
import { useViewProviders, useViewData } from '../cluster/use-view-data';
import { Empty, KeyList, Loading } from '../frame';
import styles from './event-stream.module.css';
import { FoldedState } from './folded-state';
import { EventList } from './list';
import { BalancePanel } from './balance-panel';
import { Toolbar, type StreamPosition } from './tools';
import { readersOf } from './text';

/** The number of rows in the first request, before the height of the view is known. */
const FIRST_ROWS = 48;

export function View() {
  const opened = useLab((state) => state.opened);
  const [storeId = ''] = useViewProviders<EventStream>('event-stream', 'store');
  const [stream, setStream] = useState('');
  const [isDetailed, setDetailed] = useState(false);
  const [at, setAt] = useState<StreamPosition>(null);
  // With null, the list follows the end of the stream.
  const [from, setFrom] = useState<number | null>(null);
  const [count, setCount] = useState(FIRST_ROWS);
  const snapshots = useViewData<EventStream>('event-stream', { stream, from, count, at });
  const setWindow = useCallback((first: number | null, rows: number) => {
    setFrom(first);
    setCount(rows);
  }, []);
  const selectVersion = useCallback((version: number) => {
    setAt({ version });
  }, []);
  if (opened && storeId === '') return <EmptyView>No node of this lab stores events.</EmptyView>;
  const streamData = snapshots?.find(({ id }) => id === storeId)?.picture;
  if (streamData?.role !== 'store') return <Loading />;
  if (streamData.streams.length === 0) return <EmptyView>The store has no events yet.</EmptyView>;
  const readers = readersOf(snapshots ?? NONE, streamData.stream);
  return (
    <section className={styles.view} aria-label="Event stream" data-plain={!isDetailed || undefined}>
      <Toolbar
        isDetailed={isDetailed}
        onDetailed={setDetailed}
        streamData={streamData}
        at={at}
        onStream={(id) => {
          setStream(id);
          setAt(null);
          setFrom(null);
        }}
        onAt={setAt}
      />
      <div className={styles.panels}>
        <div className={styles.stream}>
          <ColumnHeaders isDetailed={isDetailed} />
          <EventList
            streamData={streamData}
            readers={readers}
            isDetailed={isDetailed}
            hasSelection={at !== null}
            followsEnd={at === null && from === null}
            onChoose={selectVersion}
            onWindow={setWindow}
          />
        </div>
        {isDetailed ? (
          <FoldedState streamData={streamData} readers={readers} />
        ) : (
          <BalancePanel streamData={streamData} readers={readers} />
        )}
      </div>
      {isDetailed && <Legend streamData={streamData} />}
    </section>
  );
}

function EmptyView({ children }: { children: string }) {
  return (
    <Empty label="Event stream">
      <p>{children}</p>
    </Empty>
  );
}

function ColumnHeaders({ isDetailed }: { isDetailed: boolean }) {
  const titles = isDetailed
    ? ['version', 'time', 'event', '', 'schema']
    : ['event', 'event', 'change', 'running total'];
  return (
    <div className={styles.head} aria-hidden="true">
      {titles.map((title) => (
        <span key={title}>{title}</span>
      ))}
    </div>
  );
}

/** The legend. */
function Legend({ streamData }: { streamData: StreamPicture }) {
  return (
    <KeyList>
      <li className={styles.schemaKey}>
        <span className={styles.schema}>v1 → v{streamData.newestSchema}</span>
        read through upcasters
      </li>
      <li>
        <span className={styles.snapshot}>snapshot</span>
        up to this event
      </li>
      <li>
        <span className={styles.reader}>name</span>
        has read up to here
      </li>
    </KeyList>
  );
}
