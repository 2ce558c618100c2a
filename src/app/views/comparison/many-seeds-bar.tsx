/** The controls for repeating a run with many seeds. */
import { useEffect, useState } from 'react';
import { Button } from '../../../ui/button';
import { stopManySeeds, runManySeeds, useManySeeds } from './many-seeds';
import { formatSince } from '../../../drawing/text/format';
import { useLab } from '../../state/run/store';
import styles from './comparison.module.css';

const SEED_COUNTS = [30, 100, 300] as const;
/** Shorter runs have too few events for a comparison. */
const MIN_RUN_US = 1_000_000;

/** Starts runs with many seeds in the background, or shows their progress. */
export function ManySeedsBar() {
  const [seeds, setSeeds] = useState<number>(SEED_COUNTS[1]);
  const progress = useManySeeds((state) => state.progress);
  const manySeeds = useManySeeds((state) => state.manySeeds);
  const tooShort = useLab((state) => state.headUs < MIN_RUN_US);
  useEffect(() => stopManySeeds, []);
  if (progress) {
    return (
      <div className={styles.manySeeds} role="status">
        <progress max={progress.total} value={progress.done} aria-label="Runs made" />
        <span>
          {progress.done} of {progress.total} runs
        </span>
        <Button size="small" onClick={stopManySeeds}>
          Stop
        </Button>
      </div>
    );
  }
  return (
    <div className={styles.manySeeds}>
      <Button
        size="small"
        refusal={tooShort ? 'Run for at least a second first.' : null}
        onClick={() => void runManySeeds(seeds)}
      >
        Run many seeds
      </Button>
      <label>
        <select
          className={styles.select}
          value={seeds}
          onChange={(event) => {
            setSeeds(Number(event.target.value));
          }}
        >
          {SEED_COUNTS.map((count) => (
            <option key={count} value={count}>
              {count} seeds
            </option>
          ))}
        </select>
        <span className="visually-hidden">how many seeds</span>
      </label>
      <span className={styles.note}>
        {manySeeds
          ? `Seeds 1 to ${manySeeds.seeds}, each up to ${formatSince(manySeeds.untilUs)}. Bands on the charts show the range of nine of ten seeds.`
          : 'Repeats the run with other seeds, in the background.'}
      </span>
    </div>
  );
}
