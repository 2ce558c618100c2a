/** The page of a system that the user has built: the builder, or the running system shown like a lab. */
import { useEffect, useState } from 'react';
import { TipProvider } from '../../../ui/tip-provider';
import { ReportHost } from '../../features/commands/dialog-host';
import { FileDrop } from '../../features/commands/file-drop';
import { lazyComponent } from '../../state/loading/lazy-component';
import { notify } from '../../state/run/store';
import { displayModeOf } from '../../state/address';
import shell from '../shell/shell.module.css';
import { openSystemFromUrl, recordInHistory, openUnlessOpen } from './arrival';
import styles from './own.module.css';
import { RunningSystem } from './running';
import { useOwnSystem } from '../../state/own-system';

const Editor = lazyComponent('The builder', async () => (await import('./editor')).Editor);

export function OwnPage() {
  const [arrival, setArrival] = useState<{ problem: string | null }>();
  const { isEditing, opened, runs, system } = useOwnSystem();
  useEffect(() => {
    let stopRecording: (() => void) | undefined;
    let isMounted = true;
    const openFromHash = (): void =>
      void openSystemFromUrl().then((problem) => {
        if (!isMounted) return;
        openUnlessOpen();
        stopRecording ??= recordInHistory();
        if (problem !== null) notify(problem, 'bad');
        setArrival({ problem });
      });
    openFromHash();
    window.addEventListener('hashchange', openFromHash);
    return () => {
      isMounted = false;
      stopRecording?.();
      window.removeEventListener('hashchange', openFromHash);
    };
  }, []);
  const { title } = system.scenario;
  useEffect(() => {
    document.title = `${title} · Faultline`;
  }, [title, isEditing]);
  if (!arrival) return null;
  if (displayModeOf(location.hash)[0] === 'embed' && (arrival.problem !== null || isEditing)) {
    return (
      <p className={styles.errorMessage} role="alert">
        {arrival.problem ?? 'This address holds no system. Copy the code of the frame from Share.'}
      </p>
    );
  }
  if (!isEditing) return <RunningSystem key={runs} />;
  return (
    <TipProvider>
      <div className={shell.page}>
        <Editor key={opened} />
        <FileDrop />
        <ReportHost />
      </div>
    </TipProvider>
  );
}
