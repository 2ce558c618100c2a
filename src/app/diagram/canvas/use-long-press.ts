/** Long-press detection for touch screens. */
import { useMemo, useRef, type PointerEvent } from 'react';
import type { Point } from '../../../drawing/geometry';

const HOLD_MS = 500;
const MAX_MOVE_PX = 8;

/** Event handlers that detect a long press, as opposed to a tap or a drag. */
export function useLongPress(onPress: (target: Element, at: Point) => void) {
  const press = useRef<{ timer: ReturnType<typeof setTimeout>; at: Point } | null>(null);
  return useMemo(() => {
    const cancel = (): void => {
      if (press.current) clearTimeout(press.current.timer);
      press.current = null;
    };
    return {
      onPointerDown: (event: PointerEvent) => {
        cancel();
        if (event.pointerType !== 'touch' || !event.isPrimary) return;
        const at = { x: event.clientX, y: event.clientY };
        const target = event.target as Element;
        const timer = setTimeout(() => {
          press.current = null;
          onPress(target, at);
        }, HOLD_MS);
        press.current = { timer, at };
      },
      onPointerMove: (event: PointerEvent) => {
        const from = press.current?.at;
        if (from && Math.hypot(event.clientX - from.x, event.clientY - from.y) > MAX_MOVE_PX) cancel();
      },
      onPointerUp: cancel,
      onPointerCancel: cancel,
    };
  }, [onPress]);
}
