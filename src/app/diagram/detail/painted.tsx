/** Paints the marks of an expanded card on a 2D canvas during playback. */
import { useStore } from '@xyflow/react';
import { useEffect, useRef } from 'react';
import { SNAPSHOT_EVERY_MS } from '../../../protocol/frame';
import { readTokens } from '../../../ui/colours';
import { pixelRatioOf } from '../../../ui/fit-canvas';
import type { Size } from '../../../ui/use-size';
import { frameLoad } from '../../state/run/frame-load';
import { prefersReducedMotion } from '../canvas/reduced-motion';
import type { Mark } from '../widgets/marks';
import { drawMarks, type Tokens } from '../widgets/paint';
import { interpolateMarks } from './interpolate';
import styles from './detail.module.css';

/** Slightly longer than the interval between drawings, so that marks never stop between two. */
const TRANSITION_MS = SNAPSHOT_EVERY_MS + 30;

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
  const zoom = useStore(({ transform }) => transform[2]);
  useEffect(() => {
    const [element, pen] = [canvas.current, canvas.current?.getContext('2d')];
    if (!element || !pen) return;
    const ratio = pixelRatioOf(element) * zoom;
    const size = { width: Math.round(width * ratio), height: Math.round(height * ratio) };
    if (element.width !== size.width || element.height !== size.height) Object.assign(element, size);
    pen.setTransform(size.width / width, 0, 0, size.height / height, 0, 0);
    pen.lineJoin = 'round';
    const [before, sinceMs] = [
      prefersReducedMotion() || frameLoad.isSlow ? marks : paintedMarks.current,
      performance.now(),
    ];
    let animationFrameId = 0;
    const paint = (): void => {
      paintedMarks.current = interpolateMarks(before, marks, (performance.now() - sinceMs) / TRANSITION_MS);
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
