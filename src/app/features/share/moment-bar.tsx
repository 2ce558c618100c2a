import { Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '../../../ui/button';
import { DismissButton } from '../../../ui/dismiss-button';
import { openKeptRuns } from '../../state/dialogs';
import { formatMoment } from '../../../ui/format';
import { controller } from '../../state/run/controller';
import styles from './moment-bar.module.css';
import { declineRun, openRun } from './kept';
import { openMoment } from './open';
import { useShare } from '../../state/share';

/**
 * Lines about a moment that is being opened, and about a stored run. Each has its own line.
 */
export function MomentBar() {
  const { offer, replayingUs, whole } = useShare();
  return (
    <>
      {replayingUs !== null && (
        <Line text={`Replaying the run up to ${formatMoment(replayingUs)} …`}>
          <Button
            size="small"
            onClick={() => {
              controller.stopOpening();
            }}
          >
            Stop
          </Button>
        </Line>
      )}
      {whole && (
        <Line text={`This lab runs with the settings that ${whole.part} has in “${whole.title}”.`}>
          <Button size="small" onClick={() => void openMoment(whole.moment, 'Your run')}>
            Back to {whole.title}
          </Button>
        </Line>
      )}
      {offer && !whole && (
        <Line text={offer.line}>
          <Button size="small" onClick={() => void openRun(offer)}>
            Open it
          </Button>
          <Button size="small" look="ghost" onClick={openKeptRuns}>
            All kept runs…
          </Button>
          <DismissButton label="Not now" onClick={declineRun} />
        </Line>
      )}
    </>
  );
}

/** The opened moment. In a lab it stands among the notices, so that the picture is as large as it was for the sender. */
export function ArrivalLine() {
  const arrival = useShare((state) => state.arrival);
  if (!arrival) return null;
  return (
    <Line text={arrival.line} warning={arrival.warning}>
      <Button
        size="small"
        look="primary"
        onClick={() => {
          controller.play();
        }}
      >
        <Play size={13} aria-hidden="true" /> Play from here
      </Button>
      <DismissButton
        onClick={() => {
          useShare.setState({ arrival: null });
        }}
      />
    </Line>
  );
}

/** A line across the page with its actions. */
export function Line({
  text,
  warning = null,
  children,
}: {
  text: string;
  warning?: string | null;
  children?: ReactNode;
}) {
  return (
    <div className={styles.line} role="status">
      <p title={text}>
        {text}
        {warning !== null && <strong className={styles.warning}> {warning}</strong>}
      </p>
      <div className={styles.buttons}>{children}</div>
    </div>
  );
}
