/** An ARIA live region through which screen readers announce the narration. */
import { useEffect, useState } from 'react';
import { useHeldNarration } from '../../features/narration/held-narration';
import { textOf } from '../../features/narration/hold';
import { useWhy } from '../../state/why/store';

const POLL_MS = 500;

/** The numbers of a lesson step run on, and are no reason to announce it again. */
function wordingOf(text: string): string {
  return text.replace(/\b\d[\d.,]*/g, '#');
}

/** Announces the narration once its wording is stable. Of a text that has grown, it announces only the new part. */
export function LiveRegion() {
  const [text, setText] = useState('');
  useEffect(() => {
    let [polled, announced] = ['', ''];
    const timer = setInterval(() => {
      const narration = useHeldNarration.getState().held?.narration;
      const shown = narration ? textOf(narration) : '';
      const isStable = wordingOf(shown) === wordingOf(polled);
      polled = shown;
      if (!isStable || shown === '' || useWhy.getState().replay || wordingOf(shown) === wordingOf(announced))
        return;
      if (!announced.startsWith(shown))
        setText(shown.startsWith(announced) ? shown.slice(announced.length).trim() : shown);
      announced = shown;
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
