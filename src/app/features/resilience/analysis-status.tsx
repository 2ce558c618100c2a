/** Shows the status of a background analysis: its headline, a progress bar, and a button to stop or restart it. */
import { announceOnMount } from '../../../ui/announce';
import { Button } from '../../../ui/button';
import styles from './breaking.module.css';
import type { AnalysisStatus } from './use-analysis';

interface ProgressProps<T> {
  status: AnalysisStatus<T>;
  /** Stops the analysis, or starts it again. */
  toggle: () => void;
  /** A new start takes up the work where it was stopped. */
  resumes?: true;
  /** No headline says why the analysis has ended. */
  showsReason?: true;
}

interface Props<T> extends ProgressProps<T> {
  /** Describes the analysis while it runs. */
  description: string;
  /** Makes the headline from the result. */
  says: (result: T) => string;
}

export function AnalysisHeadline<T>({ status, toggle, description, says }: Props<T>) {
  return (
    <>
      <p className={styles.headline} role="status" ref={announceOnMount}>
        {status.is === 'working' ? description : status.is === 'done' ? says(status.result) : status.says}
      </p>
      <Progress status={status} toggle={toggle} />
    </>
  );
}

export function Progress<T>({ status, toggle, resumes, showsReason }: ProgressProps<T>) {
  const running = status.is === 'working' ? status : null;
  if (status.is === 'done' || status.is === 'refused') return null;
  return (
    <div className={styles.progress}>
      {running && <progress value={running.done} aria-label="Progress" />}
      <span>{status.is === 'working' ? `${status.doing}…` : showsReason && status.says}</span>
      <Button onClick={toggle}>{running ? 'Stop' : resumes ? 'Continue' : 'Start again'}</Button>
    </div>
  );
}
