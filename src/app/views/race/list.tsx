/** The part of the race view that compares eviction policies on the user's own list of keys. */
import { useState } from 'react';
import type { RaceRow, RacePicture } from '../../../nodes/caching/view';
import { Button } from '../../../ui/button';
import { formatNumber } from '../../../drawing/text/format';
import { ColumnChoice } from './column-choice';
import { useKeyRace, type FinishedRace } from './key-race';
import { HitRatioChart } from './lines';
import { ListForm } from './list-form';
import styles from './race.module.css';
import { Stepper } from './stepper';
import { Table } from './table';

/**
 * The form and the latest result.
 * @param runCapacity the capacity of the cache in the current run
 */
export function KeyListRace({ places: runCapacity }: { places: number }) {
  const { finishedRace, problems, tabularList, isChoosingList, done } = useKeyRace();
  return (
    <>
      {isChoosingList && <ListForm runCapacity={runCapacity} />}
      {tabularList && <ColumnChoice list={tabularList} />}
      {!isChoosingList && done !== null && (
        <progress className={styles.progress} value={done} aria-label="Race in progress" />
      )}
      {problems.length > 0 && (
        <ul className={styles.problems} role="alert">
          {problems.map((problem) => (
            <li key={problem}>{problem}</li>
          ))}
        </ul>
      )}
      {finishedRace && <Result key={keyOf(finishedRace)} finishedRace={finishedRace} />}
    </>
  );
}

/** A key for React that differs between races, even for the same list with another column of keys. */
function keyOf({ title, opened }: FinishedRace): string {
  return [title, opened.reads, opened.columns?.keys].join(' ');
}

/** The largest cache whose slots are drawn individually. */
const MAX_DRAWN_SLOTS = 24;
/** With fewer reads, lines would show only random variation. */
const MIN_READS_FOR_CHART = 1000;

function Result({ finishedRace }: { finishedRace: FinishedRace }) {
  const { title, opened, rows } = finishedRace;
  const { reads, keys, capacity } = opened;
  const isChoosingList = useKeyRace((state) => state.isChoosingList);
  const canStep = capacity <= MAX_DRAWN_SLOTS;
  const [isStepping, setStepping] = useState(canStep && reads < MIN_READS_FOR_CHART);
  const [hoveredId, setHoveredId] = useState('');
  return (
    <>
      <div className={styles.tools}>
        <p className={styles.summary}>
          {`On ${title}: ${formatNumber(reads)} reads of ${formatNumber(keys)} keys, ${formatNumber(capacity)} ${capacity === 1 ? 'slot' : 'slots'}.`}
        </p>
        <div className={styles.choice}>
          {canStep && (
            <Button
              size="small"
              aria-pressed={isStepping}
              onClick={() => {
                setStepping(!isStepping);
              }}
            >
              {isStepping ? 'Whole list' : 'Read by read'}
            </Button>
          )}
          {!isChoosingList && (
            <Button
              size="small"
              onClick={() => {
                useKeyRace.setState({ isChoosingList: true });
              }}
            >
              Another list
            </Button>
          )}
        </div>
      </div>
      {isStepping ? (
        <Stepper finishedRace={finishedRace} />
      ) : (
        <>
          {reads >= MIN_READS_FOR_CHART && (
            <HitRatioChart
              lines={rows.map(({ id, title: name, curve }) => ({
                id,
                title: name,
                role: roleOf(id),
                hitRatios: curve,
              }))}
              title="Hit ratio along the list"
              from="first read"
              to={`read ${formatNumber(reads)}`}
              hoveredId={hoveredId}
              onHover={setHoveredId}
            />
          )}
          <Table
            race={overallResult(finishedRace)}
            coloured={reads >= MIN_READS_FOR_CHART}
            hoveredId={hoveredId}
            onHover={setHoveredId}
          />
        </>
      )}
    </>
  );
}

function roleOf(id: string): RaceRow['role'] {
  return id === 'optimum' ? 'bound' : '';
}

/** What the race view calls an input item, its key, a success and a failure. */
const READ_LABELS: RacePicture['words'] = {
  item: 'Read',
  of: 'key',
  good: ['hit', 'hits'],
  bad: ['miss', 'misses'],
};

/** The result for the whole list, in the format of the table. */
function overallResult({ opened, rows }: FinishedRace): RacePicture {
  return {
    words: READ_LABELS,
    count: opened.reads,
    latest: [],
    places: opened.capacity,
    rows: rows.map(({ id, title, help, hits }) => ({
      id,
      title,
      help,
      role: roleOf(id),
      good: hits,
      metric: '',
      recent: 0,
      at: -1,
      out: null,
    })),
  };
}
