/** Pointer and keyboard handling that lets a chart or timeline move the playhead like a slider. */
import type { HTMLAttributes, KeyboardEvent, PointerEvent } from 'react';
import { formatMoment } from '../../../drawing/text/format';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { stepOf } from '../../../drawing/charts/slider-range';
import { timelineRange } from './timeline-range';

/**
 * Makes a drawing of time a slider. A click, dragging and keys move the playhead. `onHover` gets the time under the
 * pointer, and null when the pointer leaves.
 */
export function useTimeSlider(
  label: string,
  timeAt: (event: PointerEvent) => number,
  onHover: (atUs: number | null) => void,
): HTMLAttributes<HTMLDivElement> {
  const headUs = useLab((state) => state.headUs);
  const shownUs = useLab((state) => state.position.us);
  const scrub = (event: PointerEvent): void => {
    void controller.seek(timeAt(event));
  };
  return {
    role: 'slider',
    tabIndex: 0,
    'aria-label': label,
    'aria-valuemin': 0,
    'aria-valuemax': Math.round(headUs / 1000),
    'aria-valuenow': Math.round(shownUs / 1000),
    'aria-valuetext': formatMoment(shownUs),
    onPointerDown: (event) => {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      scrub(event);
    },
    onPointerMove: (event) => {
      onHover(timeAt(event));
      if (event.currentTarget.hasPointerCapture(event.pointerId)) scrub(event);
    },
    onPointerLeave: () => {
      onHover(null);
    },
    onKeyDown: seekByKey,
  };
}

/** Arrows, Home and End move the playhead. */
function seekByKey(event: KeyboardEvent): void {
  const state = useLab.getState();
  const { position, headUs } = state;
  const step = stepOf(timelineRange(state)) * (event.shiftKey ? 10 : 1);
  const to =
    event.key === 'ArrowRight'
      ? Math.min(headUs, position.us + step)
      : event.key === 'ArrowLeft'
        ? position.us - step
        : event.key === 'Home'
          ? 0
          : event.key === 'End'
            ? headUs
            : null;
  if (to === null) return;
  event.preventDefault();
  event.stopPropagation();
  void controller.seek(to);
}
