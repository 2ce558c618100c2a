import { useRef, type CSSProperties } from 'react';
import styles from './slider.module.css';

const MOVING_KEY = /^(Arrow|Page|Home$|End$)/;

interface SliderProps {
  label: string;
  /** The meaning of the position, for screen readers. */
  text: string;
  place: number;
  most: number;
  /** While it is held: the position from which it came. */
  from?: number;
  /** The pointer or a key has gone down. */
  onHold: (by: 'pointer' | 'key') => void;
  onMove: (place: number) => void;
  onRelease: () => void;
  /** The hold has ended without a release. */
  onCancel: () => void;
  /** It was moved without being held, as screen readers do. */
  onSet: (place: number) => void;
}

/** A slider with positions from 0 to `most`. */
export function Slider({ label, text, place, most, from, ...on }: SliderProps) {
  const hold = useRef<{ by: 'pointer' | 'key'; isOver?: true } | null>(null);
  const holdByPointer = (): void => {
    const own: typeof hold.current = { by: 'pointer' };
    hold.current = own;
    on.onHold('pointer');
    const listening = new AbortController();
    const end = ({ type }: PointerEvent): void => {
      listening.abort();
      own.isOver = true;
      (type === 'pointerup' ? on.onRelease : on.onCancel)();
      // A browser may report one more move after the pointer is up.
      setTimeout(() => {
        if (hold.current === own) hold.current = null;
      });
    };
    // The pointer may be anywhere by then.
    window.addEventListener('pointerup', end, { signal: listening.signal });
    window.addEventListener('pointercancel', end, { signal: listening.signal });
  };
  return (
    <input
      type="range"
      className={styles.slider}
      style={{ '--share': place / (most || 1), '--from': (from ?? place) / (most || 1) } as CSSProperties}
      data-held={from !== undefined}
      aria-label={label}
      aria-valuetext={text}
      max={most}
      value={place}
      onChange={({ target }) => {
        (hold.current ? on.onMove : on.onSet)(target.valueAsNumber);
      }}
      onPointerDown={({ button }) => {
        if (button === 0) holdByPointer();
      }}
      onKeyDown={({ key }) => {
        if (!MOVING_KEY.test(key) || (hold.current && !hold.current.isOver)) return;
        hold.current = { by: 'key' };
        on.onHold('key');
      }}
      onKeyUp={({ key }) => {
        if (hold.current?.by !== 'key' || !MOVING_KEY.test(key)) return;
        hold.current = null;
        on.onRelease();
      }}
      onBlur={() => {
        if (hold.current?.by === 'key') hold.current = null;
        on.onCancel();
      }}
    />
  );
}
