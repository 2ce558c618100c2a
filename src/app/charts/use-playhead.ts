import { useEffect, useRef, type RefObject } from 'react';
import { controller } from '../state/run/controller';
import { pixelOf, type Range } from './time-axis';

/** Moves an element along the time axis with every frame, without a React render. */
export function usePlayhead<T extends ElementCSSInlineStyle>(
  range: Range,
  width: number,
): RefObject<T | null> {
  const line = useRef<T>(null);
  useEffect(
    () =>
      controller.frames.subscribe(({ position: { us } }) => {
        if (!line.current) return;
        const { style } = line.current;
        style.visibility = us >= range.fromUs && us <= range.toUs ? 'visible' : 'hidden';
        style.transform = `translateX(${pixelOf(range, width, us).toFixed(1)}px)`;
      }),
    [range, width],
  );
  return line;
}
