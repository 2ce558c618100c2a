/**
 * The race view: it compares algorithms, such as cache eviction policies, on the same input stream, a row for each. The
 * stream comes from the run or from a list of keys.
 */
import { useEffect, useState } from 'react';
import type { Race } from '../../../nodes/caching/view';
import { Button } from '../../../ui/button';
import { NONE, useLab } from '../../state/run/store';
import { usePictures } from '../cluster/use-pictures';
import { Loading } from '../frame';
import { leaveLab } from './key-race';
import { KeyListRace } from './list';
import { Live } from './live';
import styles from './race.module.css';
import { raceOf, sayNewest } from './words';

export function View() {
  const labId = useLab((state) => state.labId);
  const glances = usePictures<Race>('race', null);
  const [listed, setListed] = useState(false);
  const live = raceOf(glances ?? NONE);
  useEffect(() => {
    leaveLab(labId);
  }, [labId]);
  const choice = (title: string, chosen: boolean): React.ReactNode => (
    <Button
      size="small"
      look={listed === chosen ? 'chosen' : 'plain'}
      aria-pressed={listed === chosen}
      onClick={() => {
        setListed(chosen);
      }}
    >
      {title}
    </Button>
  );
  return (
    <section className={styles.view} aria-label="Race">
      <div className={styles.tools}>
        <div className={styles.choice} role="group" aria-label="Source of the race">
          {choice('This run', false)}
          {choice('A list of keys', true)}
        </div>
        {!listed && live && <p className={styles.says}>{sayNewest(live.race)}</p>}
      </div>
      {listed && <KeyListRace places={live?.race.places ?? 0} />}
      {!listed && (glances === null ? <Loading /> : live ? <Live live={live} /> : <Nothing />)}
    </section>
  );
}

function Nothing() {
  return <p className={styles.says}>This run has no race yet.</p>;
}
