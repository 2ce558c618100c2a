/** Keyboard shortcuts for the focused clip (an input on the timeline). */
import type { KeyboardEvent } from 'react';
import type { Clip } from '../../../protocol/messages';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { copyClip, duplicate, nudge, pasteClip, remove, toggleMute } from './clip-actions';
import { stepOf } from '../../../drawing/charts/slider-range';
import { timelineRange } from '../../charts/slider/timeline-range';

/** The description of a clip's keys for screen readers. */
export const CLIP_KEYS =
  'Arrow keys move it, with Shift its end, with Alt and Shift its beginning. M mutes, D duplicates, Delete deletes, Shift F10 shows all.';

export function onClipKey(event: KeyboardEvent, clip: Clip): void {
  const action = actionOf(event, clip);
  if (!action) return;
  event.preventDefault();
  event.stopPropagation();
  action();
}

function actionOf(
  { key, shiftKey, altKey, ctrlKey, metaKey }: KeyboardEvent,
  clip: Clip,
): (() => void) | null {
  const letter = key.toLowerCase();
  if (ctrlKey || metaKey) {
    if (altKey || shiftKey) return null;
    if (letter === 'c')
      return () => {
        copyClip(clip);
      };
    return letter === 'v' ? pasteClip : null;
  }
  if (key === 'ArrowLeft' || key === 'ArrowRight') {
    const byUs = stepOf(timelineRange(useLab.getState())) * (key === 'ArrowLeft' ? -1 : 1);
    return () => {
      nudge(clip, shiftKey ? (altKey ? 'start' : 'end') : 'whole', byUs);
    };
  }
  if (altKey || shiftKey) return null;
  if (letter === 'm')
    return () => {
      toggleMute(clip);
    };
  if (letter === 'd')
    return () => {
      duplicate(clip);
    };
  if (key === 'Enter') return () => void controller.seek(clip.input.atUs);
  return key === 'Delete' || key === 'Backspace'
    ? () => {
        remove(clip);
      }
    : null;
}
