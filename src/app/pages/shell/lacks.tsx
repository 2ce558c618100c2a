/** Warns about what the components of a user-built or modified system are missing. */
import { useEffect, useState } from 'react';
import { releasedRevision } from '../../../labs/index';
import { OWN_LAB } from '../../../scenario/types';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { DismissButton } from '../../../ui/dismiss-button';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { useShare } from '../../state/share';
import styles from './shell.module.css';

/** Shows one warning at a time, until the user dismisses them. */
export function Lacks() {
  const home = useShare((state) => (state.home?.id === OWN_LAB ? null : state.home?.lab.scenario));
  const spec = useLab(({ spec }) =>
    spec && spec.scenario !== home && releasedRevision(spec.scenario) === null ? spec : null,
  );
  const [lacks, setLacks] = useState<readonly string[]>([]);
  useEffect(() => {
    if (!spec) return;
    let isOpen = true;
    void controller.tryRequest('lacks', {}).then((found) => {
      if (isOpen) setLacks(found ?? []);
    });
    return () => {
      isOpen = false;
      setLacks([]);
    };
  }, [spec]);
  if (lacks.length === 0) return null;
  return (
    <div className={classes(styles.notice, styles.warn)} role="status">
      <span>{lacks[0]}</span>
      {lacks.length > 1 && (
        <Button
          size="small"
          onClick={() => {
            setLacks(lacks.slice(1));
          }}
        >
          {lacks.length - 1} more
        </Button>
      )}
      <DismissButton
        onClick={() => {
          setLacks([]);
        }}
      />
    </div>
  );
}
