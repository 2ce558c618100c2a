/** Paints the marks of an expanded card on a 2D canvas during playback. */
import { useStore } from '@xyflow/react';
import { useEffect, useRef } from 'react';
import { readTokens } from '../../../ui/colours';
import { pixelRatioOf } from '../../../ui/fit-canvas';
import type { Size } from '../../../ui/use-size';
import { prefersStillness } from '../canvas/stillness';
import type { Mark } from '../widgets/marks';
import { drawMarks, type Tokens } from '../widgets/paint';
import { glided } from './glide';
import styles from './detail.module.css';

/** Slightly longer than the interval between drawings, so that marks never stop between two. */
const GLIDE_MS = 160;

let known = { theme: '', values: new Map<string, string>() };

/** Reading a theme token makes the browser compute styles, so each is cached per theme. */
const tokens: Tokens = (name) => {
  const { theme = '' } = document.documentElement.dataset;
  if (known.theme !== theme) known = { theme, values: new Map() };
  const value = known.values.get(name) ?? readTokens()(name);
  known.values.set(name, value);
  return value;
};

/** Used instead of SVG during playback, because animating SVG elements would cost a browser layout in every frame. */
export function Painted({ marks, width, height }: Size & { marks: readonly Mark[] }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const shown = useRef(marks);
  const zoom = useStore(({ transform }) => transform[2]);
  useEffect(() => {
    const [own, pen] = [canvas.current, canvas.current?.getContext('2d')];
    if (!own || !pen) return;
    const ratio = pixelRatioOf(own) * zoom;
    const size = { width: Math.round(width * ratio), height: Math.round(height * ratio) };
    if (own.width !== size.width || own.height !== size.height) Object.assign(own, size);
    pen.setTransform(size.width / width, 0, 0, size.height / height, 0, 0);
    pen.lineJoin = 'round';
    const [before, sinceMs] = [prefersStillness() ? marks : shown.current, performance.now()];
    let asked = 0;
    const paint = (): void => {
      shown.current = glided(before, marks, (performance.now() - sinceMs) / GLIDE_MS);
      pen.clearRect(0, 0, width, height);
      drawMarks(pen, shown.current, tokens);
      if (shown.current !== marks) asked = requestAnimationFrame(paint);
    };
    paint();
    return () => {
      cancelAnimationFrame(asked);
    };
  }, [marks, width, height, zoom]);
  return <canvas ref={canvas} className={styles.drawing} style={{ width, height }} aria-hidden="true" />;
}
