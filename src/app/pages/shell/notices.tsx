/** Transient notifications in the top bar. */
import { useEffect, type ReactNode } from 'react';
import { announceOnMount } from '../../../ui/announce';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { DismissButton } from '../../../ui/dismiss-button';
import { postponeNewVersion, useNewVersion } from '../../state/offline';
import { dismissNotice, useLab, type Notice } from '../../state/run/store';
import styles from './shell.module.css';

const DISMISS_AFTER_MS = 7_000;

/** Notices disappear by themselves, except for errors. An informational one is hidden by any newer notice. */
export function Notices({ children }: { children?: ReactNode }) {
  const notices = useLab((state) => state.notices);
  return (
    <div className={styles.notices}>
      <NewVersion />
      {children}
      {notices.map((notice) => (
        <NoticeLine
          key={notice.id}
          notice={notice}
          isOutdated={notice.tone === 'calm' && notice !== notices.at(-1)}
        />
      ))}
    </div>
  );
}

/** The offer of a new version. It stays until the user answers, because it belongs to the page and not to a run. */
function NewVersion() {
  const activate = useNewVersion((state) => state.activate);
  if (!activate) return null;
  return (
    <div className={classes(styles.notice, styles.calm)} role="status" ref={announceOnMount}>
      <span>There is a new version of Faultline.</span>
      <Button size="small" onClick={activate}>
        Use it now
      </Button>
      <DismissButton label="Later" onClick={postponeNewVersion} />
    </div>
  );
}

function NoticeLine({ notice, isOutdated }: { notice: Notice; isOutdated: boolean }) {
  const { id, text, tone, action } = notice;
  useEffect(() => {
    if (tone === 'bad') return;
    const timer = setTimeout(
      () => {
        dismissNotice(id);
      },
      DISMISS_AFTER_MS * text.split('\n').length,
    );
    return () => {
      clearTimeout(timer);
    };
  }, [id, text, tone]);
  if (isOutdated) return null;
  return (
    <div
      className={classes(styles.notice, styles[tone])}
      role={tone === 'bad' ? 'alert' : 'status'}
      ref={tone === 'bad' ? undefined : announceOnMount}
    >
      <span>{text}</span>
      {action && (
        <Button
          size="small"
          onClick={() => {
            action.run();
            dismissNotice(id);
          }}
        >
          {action.title}
        </Button>
      )}
      <DismissButton
        onClick={() => {
          dismissNotice(id);
        }}
      />
    </div>
  );
}
