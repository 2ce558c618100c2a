/** An ARIA live region through which screen readers announce the narration. */
import { useEffect, useState } from 'react';
import { useHeldLine } from '../../features/narration/held-narration';
import { aloud } from '../../features/narration/hold';
import { useWhy } from '../../state/why/store';

const EVERY_MS = 500;

/** Announces a sentence once its wording is stable, and not again if only its numbers change. */
export function LiveRegion() {
  const [text, setText] = useState('');
  useEffect(() => {
    let text = '';
    const timer = setInterval(() => {
      const { held } = useHeldLine.getState();
      const news = held && aloud(held, performance.now());
      if (!news || useWhy.getState().replay || news.words === text) return;
      text = news.words;
      setText(news.text);
    }, EVERY_MS);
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
