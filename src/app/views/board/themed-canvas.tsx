/** The canvas element on which the board and its legend are drawn. */
import { useEffect, useRef, useState, type ComponentProps } from 'react';
import { fitCanvas } from '../../../ui/fit-canvas';
import { createThemeResolver, type ThemeResolver } from '../../../drawing/views/board/paint';

/** A canvas that is repainted when `paint` or the theme changes. */
export function ThemedCanvas({
  paint,
  ...canvasProps
}: { paint: (pen: CanvasRenderingContext2D, ink: ThemeResolver) => void } & ComponentProps<'canvas'>) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const [ink, setInk] = useState<ThemeResolver>(createThemeResolver);
  useEffect(() => {
    const themeObserver = new MutationObserver(() => {
      setInk(createThemeResolver);
    });
    themeObserver.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => {
      themeObserver.disconnect();
    };
  }, []);
  useEffect(() => {
    const fitted = canvas.current && fitCanvas(canvas.current);
    if (fitted) paint(fitted.context, ink);
  }, [paint, ink]);
  return <canvas ref={canvas} aria-hidden="true" {...canvasProps} />;
}
