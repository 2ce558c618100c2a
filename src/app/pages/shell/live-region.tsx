/** An ARIA live region through which screen readers announce the narration. */
import { useEffect, useState } from 'react';
import { useHeldNarration } from '../../features/narration/held-narration';
import { announcementOf } from '../../features/narration/hold';
import { useWhy } from '../../state/why/store';

const POLL_MS = 500;

/** Announces a sentence once its wording is stable, and not again if only its numbers change. */
export function LiveRegion() {
  const [text, setText] = useState('');
  useEffect(() => {
    let text = '';
    const timer = setInterval(() => {
      const { held } = useHeldNarration.getState();
      const announcement = held && announcementOf(held, performance.now());
      if (!announcement || useWhy.getState().replay || announcement.words === text) return;
      text = announcement.words;
      setText(announcement.text);
    }, POLL_MS);
    return () => {
      clearInterval(timer);
    };
  }, []);
  return (
    <p className="visually-hidden" role="log" aria-live="polite">
      {text}
    </p>
  );
}
