/**
 * The race view: it compares algorithms, such as cache eviction policies, on the same input stream, a row for each. The
 * stream comes from the run or from a list of keys.
 */
import { useEffect, useState } from 'react';
import type { Race } from '../../../nodes/caching/view';
import { Button } from '../../../ui/button';
import { NONE, useLab } from '../../state/run/store';
import { useViewData } from '../cluster/use-view-data';
import { Loading } from '../frame';
import { viewTitle } from '../titles';
import { resetForLab } from './key-race';
import { KeyListRace } from './list';
import { LiveRaceView } from './live';
import styles from './race.module.css';
import { raceOf, describeLatestRead } from './format';

export function View() {
  const labId = useLab((state) => state.labId);
  const snapshots = useViewData<Race>('race', null);
  const [usesKeyList, setUsesKeyList] = useState(false);
  const live = raceOf(snapshots ?? NONE);
  useEffect(() => {
    resetForLab(labId);
  }, [labId]);
  const sourceButton = (title: string, isKeyList: boolean): React.ReactNode => (
    <Button
      size="small"
      look={usesKeyList === isKeyList ? 'chosen' : 'plain'}
      aria-pressed={usesKeyList === isKeyList}
      onClick={() => {
        setUsesKeyList(isKeyList);
      }}
    >
      {title}
    </Button>
  );
  return (
    <section className={styles.view} aria-label={viewTitle('race')}>
      <div className={styles.tools}>
        <div className={styles.choice} role="group" aria-label="Source of the race">
          {sourceButton('This run', false)}
          {sourceButton('A list of keys', true)}
        </div>
        {!usesKeyList && live && <p className={styles.summary}>{describeLatestRead(live.race)}</p>}
      </div>
      {usesKeyList && <KeyListRace places={live?.race.places ?? 0} />}
      {!usesKeyList &&
        (snapshots === null ? <Loading /> : live ? <LiveRaceView live={live} /> : <EmptyView />)}
    </section>
  );
}

function EmptyView() {
  return <p className={styles.summary}>This run has no race yet.</p>;
}
