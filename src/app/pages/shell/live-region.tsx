/** An ARIA live region through which screen readers announce the narration. */
import { useEffect, useState } from 'react';
import { useHeldNarration } from '../../features/narration/held-narration';
import { textOf } from '../../features/narration/hold';
import { useLab } from '../../state/run/store';
import { useWhy } from '../../state/why/store';

const STABLE_MS = 500;

/** The numbers of a lesson step run on, and are no reason to announce it again. */
function wordingOf(text: string): string {
  return text.replace(/\b\d[\d.,]*/g, '#');
}

/** The text of the current step, or else the narration. Empty while a replay takes the narration's place. */
function shownText(): string {
  if (useWhy.getState().replay) return '';
  const { step } = useLab.getState();
  if (step) return [step, step.request?.end].flatMap((one) => (one ? textOf(one) : [])).join(' ');
  const narration = useHeldNarration.getState().held?.narration;
  return narration ? textOf(narration) : '';
}

/** Announces the narration once its wording is stable. Of a text that has grown, it announces only the new part. */
export function LiveRegion() {
  const [text, setText] = useState('');
  useEffect(() => {
    let [wording, announced] = ['', ''];
    let timer: ReturnType<typeof setTimeout> | undefined;
    const announce = (): void => {
      const shown = shownText();
      if (shown === '' || wordingOf(shown) === wordingOf(announced)) return;
      if (!announced.startsWith(shown))
        setText(shown.startsWith(announced) ? shown.slice(announced.length).trim() : shown);
      announced = shown;
    };
    const onChange = (): void => {
      const next = wordingOf(shownText());
      if (next === wording) return;
      wording = next;
      clearTimeout(timer);
      timer = setTimeout(announce, STABLE_MS);
    };
    onChange();
    const subscriptions = [
      useHeldNarration.subscribe(onChange),
      useWhy.subscribe(onChange),
      useLab.subscribe((state, before) => {
        if (state.step !== before.step) onChange();
      }),
    ];
    return () => {
      clearTimeout(timer);
      for (const unsubscribe of subscriptions) unsubscribe();
    };
  }, []);
  return (
    <p className="visually-hidden" role="log" aria-live="polite">
      {text}
    </p>
  );
}
