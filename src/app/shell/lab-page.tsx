import { useEffect } from 'react';
import { labEntries } from '../../labs/index';
import { TipProvider } from '../../ui/tip-provider';
import { Dialogs } from '../commands/dialog-host';
import { Guard } from '../loading/guard';
import { useLab } from '../run/store';
import { MomentBar } from '../share/moment-bar';
import { useArrival } from '../share/use-arrival';
import { Failure } from './failure';
import { LiveRegion } from './live-region';
import { Phone } from './phone';
import { RunLines } from './run-lines';
import { WIDE } from './sheet';
import styles from './shell.module.css';
import { TopBar } from './top-bar';
import { useMedia } from './use-media';
import { Workbench } from './workbench';

/** The page of one lab. */
export function LabPage({ labId }: { labId: string }) {
  const problem = useArrival(labId);
  const wide = useMedia(WIDE);
  const title = labEntries.find((entry) => entry.id === labId)?.title ?? labId;
  useEffect(() => {
    document.title = `${title} · Faultline`;
  }, [title]);
  return (
    <TipProvider>
      <div className={styles.page}>
        <div>
          <Guard what="The bar at the top">
            <TopBar labId={labId} />
            <RunLines />
            <MomentBar />
          </Guard>
        </div>
        <Guard what="The lab">{problem !== null ? <Failure text={problem} /> : <Main wide={wide} />}</Guard>
        <Guard what="The dialog">
          <LiveRegion />
          <Dialogs />
        </Guard>
      </div>
    </TipProvider>
  );
}

function Main({ wide }: { wide: boolean }) {
  const failure = useLab((state) => state.failure);
  if (failure !== null) return <Failure text={failure} />;
  return wide ? <Workbench /> : <Phone />;
}
