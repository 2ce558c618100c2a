/** Connects a `RingPainter` to a canvas, the worker's frames, the stores and the theme. */
import { useEffect, useRef } from 'react';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { useWhy } from '../../state/why/store';
import { RingPainter, type RingDrawing } from './painter';
import styles from './ring.module.css';

/** Links, messages and timers, on a canvas below the nodes. */
export function RingCanvas({ drawing }: { drawing: RingDrawing }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const painter = useRef<RingPainter | null>(null);
  useEffect(() => {
    if (!canvas.current) return;
    const ringPainter = new RingPainter(canvas.current);
    painter.current = ringPainter;
    const observer = new ResizeObserver(() => {
      ringPainter.repaint();
    });
    observer.observe(canvas.current);
    const themeObserver = new MutationObserver(() => {
      ringPainter.readColours();
    });
    themeObserver.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    const unsubscribes = [
      controller.frames.subscribe((frame) => {
        ringPainter.showFrame(frame);
      }),
      useLab.subscribe((state, before) => {
        if (state.selection !== before.selection || state.life !== before.life || state.step !== before.step)
          ringPainter.repaint();
      }),
      useWhy.subscribe(() => {
        ringPainter.repaint();
      }),
    ];
    return () => {
      ringPainter.stop();
      observer.disconnect();
      themeObserver.disconnect();
      for (const unsubscribe of unsubscribes) unsubscribe();
    };
  }, []);
  useEffect(() => {
    if (!painter.current) return;
    painter.current.drawing = drawing;
    painter.current.repaint();
  }, [drawing]);
  return <canvas ref={canvas} className={styles.animationCanvas} aria-hidden="true" />;
}
