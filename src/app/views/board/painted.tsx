/** The canvas element on which the board and its legend are drawn. */
import { useEffect, useRef, useState, type ComponentProps } from 'react';
import { fitCanvas } from '../../../ui/fit-canvas';
import { createInk, type Ink } from './paint';

/** A canvas that is repainted when `paint` or the theme changes. */
export function Painted({
  paint,
  ...more
}: { paint: (pen: CanvasRenderingContext2D, ink: Ink) => void } & ComponentProps<'canvas'>) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const [ink, setInk] = useState<Ink>(createInk);
  useEffect(() => {
    const themed = new MutationObserver(() => {
      setInk(createInk);
    });
    themed.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => {
      themed.disconnect();
    };
  }, []);
  useEffect(() => {
    const fitted = canvas.current && fitCanvas(canvas.current);
    if (fitted) paint(fitted.context, ink);
  }, [paint, ink]);
  return <canvas ref={canvas} aria-hidden="true" {...more} />;
}
