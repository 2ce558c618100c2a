/** Paints the marks of an expanded card on a 2D canvas during playback. */
import { useViewportStore } from '@xyflow/react';
import { useEffect, useRef } from 'react';
import { readTokens } from '../../../drawing/pens/colours';
import { pixelRatioOf } from '../../../ui/fit-canvas';
import type { Size } from '../../../drawing/geometry';
import type { Mark } from '../../../drawing/widgets/marks';
import { drawMarks, type Tokens } from '../../../drawing/widgets/paint';
import { glideMs } from './glide';
import { glideStart, interpolateMarks } from './interpolate';
import styles from './detail.module.css';

let tokenCache = { theme: '', values: new Map<string, string>() };

/** Reading a theme token makes the browser compute styles, so each is cached per theme. */
const tokens: Tokens = (name) => {
  const { theme = '' } = document.documentElement.dataset;
  if (tokenCache.theme !== theme) tokenCache = { theme, values: new Map() };
  const value = tokenCache.values.get(name) ?? readTokens()(name);
  tokenCache.values.set(name, value);
  return value;
};

/** Used instead of SVG during playback, because animating SVG elements would cost a browser layout in every frame. */
export function PaintedMarks({ marks, width, height }: Size & { marks: readonly Mark[] }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const paintedMarks = useRef(marks);
  const zoom = useViewportStore(({ transform }) => transform[2]);
  useEffect(() => {
    const [element, pen] = [canvas.current, canvas.current?.getContext('2d')];
    if (!element || !pen) return;
    const ratio = pixelRatioOf(element) * zoom;
    const size = { width: Math.round(width * ratio), height: Math.round(height * ratio) };
    if (element.width !== size.width || element.height !== size.height) Object.assign(element, size);
    pen.setTransform(size.width / width, 0, 0, size.height / height, 0, 0);
    pen.lineJoin = 'round';
    const sinceMs = performance.now();
    const durationMs = glideMs();
    const before = durationMs > 0 ? glideStart(paintedMarks.current, marks) : marks;
    let animationFrameId = 0;
    const paint = (): void => {
      paintedMarks.current = interpolateMarks(
        before,
        marks,
        durationMs > 0 ? (performance.now() - sinceMs) / durationMs : 1,
      );
      pen.clearRect(0, 0, width, height);
      drawMarks(pen, paintedMarks.current, tokens);
      if (paintedMarks.current !== marks) animationFrameId = requestAnimationFrame(paint);
    };
    paint();
    return () => {
      cancelAnimationFrame(animationFrameId);
    };
  }, [marks, width, height, zoom]);
  return <canvas ref={canvas} className={styles.drawing} style={{ width, height }} aria-hidden="true" />;
}
