import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { Button } from '../../ui/button';
import { useGuide } from '../guide/store';
import { notify } from '../run/store';
import { listenToRemote } from './remote';
import styles from './stage.module.css';
import { useOnStage } from './state';

/** An empty window with the styles of this page. They are copied, so that it needs no network. */
function openWindow(): Window | null {
  const opened = window.open('', '_blank', 'popup,width=720,height=560');
  if (!opened) {
    notify('The browser blocked the window with the notes. Allow pop-ups for this page.', 'warn');
    return null;
  }
  const rules = [...document.styleSheets].flatMap((sheet) => [...sheet.cssRules]);
  const style = opened.document.createElement('style');
  style.textContent = rules
    .flatMap((rule) => (rule instanceof CSSFontFaceRule ? [] : rule.cssText))
    .join('\n');
  opened.document.head.append(style);
  opened.document.title = 'Speaker’s notes · Faultline';
  opened.document.documentElement.dataset.theme = document.documentElement.dataset.theme;
  return opened;
}

/** The button for the speaker's window, and that window. The remote works in both windows. */
export function SpeakerNotes() {
  const [second, setSecond] = useState<Window | null>(null);
  useEffect(() => {
    if (!second) return;
    const end = listenToRemote(second);
    const close = (): void => {
      second.close();
    };
    window.addEventListener('pagehide', close);
    return () => {
      window.removeEventListener('pagehide', close);
      end();
      close();
    };
  }, [second]);
  return (
    <>
      <Button
        onClick={() => {
          setSecond(openWindow());
        }}
      >
        Speaker’s notes
      </Button>
      {second && !second.closed && createPortal(<Notes />, second.document.body)}
    </>
  );
}

function Notes() {
  const { guide, index } = useGuide();
  const isBlank = useOnStage((stage) => stage.isBlank);
  const [stop, next] = guide?.stops.slice(index) ?? [];
  return (
    <main className={styles.notes}>
      <header>
        <span>
          {guide && `Stop ${String(index + 1)} of ${String(guide.stops.length)}`}
          {isBlank && ' · the screen is blank'}
        </span>
        <Clock />
      </header>
      <h1>{stop?.caption ?? 'PageDown starts the talk.'}</h1>
      <p>{stop?.notes ?? stop?.text}</p>
      {stop && (
        <footer>
          {stop.task && <p>PageDown does this: {stop.task.says}</p>}
          <p>{next ? `Next: ${next.caption}` : 'This is the last stop.'}</p>
        </footer>
      )}
    </main>
  );
}

function Clock() {
  const [fromMs, setFromMs] = useState(Date.now);
  const [nowMs, setNowMs] = useState(fromMs);
  useEffect(() => {
    const timer = setInterval(() => {
      setNowMs(Date.now());
    }, 500);
    return () => {
      clearInterval(timer);
    };
  }, []);
  const sec = Math.floor((nowMs - fromMs) / 1000);
  return (
    <span>
      <b role="timer">{`${String(Math.floor(sec / 60))}:${String(sec % 60).padStart(2, '0')}`}</b>{' '}
      <Button
        onClick={() => {
          setFromMs(nowMs);
        }}
      >
        Reset
      </Button>
    </span>
  );
}
