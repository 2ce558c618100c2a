/** Steps through a finished comparison of eviction policies, one read at a time. */
import { useEffect, useState } from 'react';
import { ChevronFirst, ChevronLast, ChevronLeft, ChevronRight } from 'lucide-react';
import type { RacePicture } from '../../../nodes/caching/view';
import { IconButton } from '../../../ui/button';
import { Loading } from '../frame';
import { cachesAfterRead, type FinishedRace } from './key-race';
import styles from './race.module.css';
import { Table } from './table';
import { describeLatestRead } from './format';

/** Longer lists cannot be followed read by read. */
const MAX_STEPS = 20_000;

/** The state of the race after any read, with the previous and next reads. */
export function Stepper({ finishedRace }: { finishedRace: FinishedRace }) {
  const last = Math.min(finishedRace.opened.reads, MAX_STEPS);
  const [read, setRead] = useState(() => Math.min(last, finishedRace.opened.capacity + 1));
  const [view, setView] = useState<RacePicture | null>(null);
  useEffect(() => {
    let isCurrent = true;
    void cachesAfterRead(read).then((found) => {
      if (isCurrent && found) setView(found);
    });
    return () => {
      isCurrent = false;
    };
  }, [read, finishedRace]);
  const goToRead = (to: number): void => {
    setRead(Math.max(0, Math.min(last, to)));
  };
  if (view === null) return <Loading />;
  return (
    <>
      <div className={styles.steps}>
        <IconButton
          size="small"
          label="To the beginning"
          icon={<ChevronFirst size={16} />}
          onClick={() => {
            goToRead(0);
          }}
        />
        <IconButton
          size="small"
          label="Previous read"
          icon={<ChevronLeft size={16} />}
          onClick={() => {
            goToRead(read - 1);
          }}
        />
        <IconButton
          size="small"
          label="Next read"
          icon={<ChevronRight size={16} />}
          onClick={() => {
            goToRead(read + 1);
          }}
        />
        <IconButton
          size="small"
          label="To the end"
          icon={<ChevronLast size={16} />}
          onClick={() => {
            goToRead(last);
          }}
        />
        <input
          type="range"
          aria-label="Read"
          min={0}
          max={last}
          value={read}
          onChange={(event) => {
            goToRead(event.target.valueAsNumber);
          }}
        />
      </div>
      <NearbyReads view={view} />
      <p className={styles.summary} role="status">
        {describeLatestRead(view)}
      </p>
      <Table race={view} />
    </>
  );
}

/** The reads around the current one. */
function NearbyReads({ view: { latest, coming = [] } }: { view: RacePicture }) {
  return (
    <ol className={styles.nearbyReads} aria-label="Reads around this one">
      {latest.map((key, i) => (
        <li key={i - latest.length} data-now={i === latest.length - 1 || undefined}>
          {key}
        </li>
      ))}
      {coming.map((key, i) => (
        <li key={i} data-coming>
          {key}
        </li>
      ))}
    </ol>
  );
}
