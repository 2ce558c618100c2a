/** Pointer handling for moving and resizing a clip (an input on the timeline). */
import { useState, type KeyboardEvent, type PointerEvent } from 'react';
import type { Clip } from '../../../protocol/messages';
import { setSpan } from './clip-actions';
import { movedSpan, type ClipPart, type Span } from './clip-times';

/** Pointer movement below this many pixels counts as a click. */
const DRAG_THRESHOLD_PX = 4;
/** The width in pixels of the resize handle at each end of a clip. */
const HANDLE_PX = 7;

interface Drag {
  part: ClipPart;
  fromX: number;
  usPerPixel: number;
  hasMoved: boolean;
}

/** The part of a clip that a pointer would move. */
function clipPartAt(clip: Clip, offsetX: number, width: number): ClipPart {
  if (!clip.lasts || width < 3 * HANDLE_PX) return 'whole';
  if (offsetX < HANDLE_PX) return 'start';
  return offsetX > width - HANDLE_PX ? 'end' : 'whole';
}

/**
 * Lets the user move a clip, or change its length at its ends.
 * @returns the new times during the drag, and the event handlers of the element
 */
export function useClipDrag(clip: Clip, headUs: number, rangeUs: number, hasDuration: boolean) {
  const [drag, setDrag] = useState<Drag | null>(null);
  const [span, setPreview] = useState<Span | null>(null);
  const end = (): void => {
    setDrag(null);
    setPreview(null);
  };
  return {
    span,
    part: drag?.part ?? null,
    handlers: {
      onPointerDown: (event: PointerEvent<HTMLElement>) => {
        if (event.button !== 0) return;
        const element = event.currentTarget;
        const bounds = element.getBoundingClientRect();
        const width = element.parentElement?.getBoundingClientRect().width ?? 1;
        const part = hasDuration ? clipPartAt(clip, event.clientX - bounds.left, bounds.width) : 'whole';
        element.setPointerCapture(event.pointerId);
        setDrag({ part, fromX: event.clientX, usPerPixel: rangeUs / width, hasMoved: false });
      },
      onPointerMove: (event: PointerEvent<HTMLElement>) => {
        if (!drag) return;
        const byX = event.clientX - drag.fromX;
        if (!drag.hasMoved && Math.abs(byX) < DRAG_THRESHOLD_PX) return;
        if (!drag.hasMoved) setDrag({ ...drag, hasMoved: true });
        setPreview(movedSpan(clip, drag.part, byX * drag.usPerPixel, headUs, rangeUs));
      },
      onPointerUp: () => {
        if (drag?.hasMoved === true && span) setSpan(clip, span);
        end();
      },
      onPointerCancel: end,
      onKeyDownCapture: (event: KeyboardEvent) => {
        if (event.key !== 'Escape' || !drag) return;
        event.preventDefault();
        event.stopPropagation();
        end();
      },
    },
  };
}
