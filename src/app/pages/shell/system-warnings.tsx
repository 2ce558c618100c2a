/** Warns about what the components of a user-built or modified system are missing. */
import { useEffect, useState } from 'react';
import { releasedRevision } from '../../../labs/index';
import { OWN_LAB } from '../../../scenario/system/types';
import { announceOnMount } from '../../../ui/announce';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { DismissButton } from '../../../ui/dismiss-button';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { useShare } from '../../state/share';
import styles from './shell.module.css';

/** Shows one warning at a time, until the user dismisses them. */
export function SystemWarnings() {
  const originalScenario = useShare((state) =>
    state.home?.id === OWN_LAB ? null : state.home?.lab.scenario,
  );
  const spec = useLab(({ spec }) =>
    spec && spec.scenario !== originalScenario && releasedRevision(spec.scenario) === null ? spec : null,
  );
  const [warnings, setWarnings] = useState<readonly string[]>([]);
  useEffect(() => {
    if (!spec) return;
    let isCurrent = true;
    void controller.tryRequest('lacks', {}).then((found) => {
      if (isCurrent) setWarnings(found ?? []);
    });
    return () => {
      isCurrent = false;
      setWarnings([]);
    };
  }, [spec]);
  if (warnings.length === 0) return null;
  return (
    <div className={classes(styles.notice, styles.warn)} role="status" ref={announceOnMount}>
      <span>{warnings[0]}</span>
      {warnings.length > 1 && (
        <Button
          size="small"
          onClick={() => {
            setWarnings(warnings.slice(1));
          }}
        >
          {warnings.length - 1} more
        </Button>
      )}
      <DismissButton
        onClick={() => {
          setWarnings([]);
        }}
      />
    </div>
  );
}
