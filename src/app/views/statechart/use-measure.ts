/** Cached text measurement for the layout of a state machine. */
import { useEffect, useState } from 'react';
import { widthOf } from '../../../drawing/text/text-width';
import type { Measure } from '../../../drawing/views/statechart/labels';

/** The font weight of highlighted labels, which are the widest. */
const WEIGHT = 650;

function createMeasure(): Measure {
  const context = document.createElement('canvas').getContext('2d');
  const { fontFamily } = getComputedStyle(document.body);
  const widthCache = new Map<string, number>();
  return (text, sizePx) => {
    const key = `${sizePx} ${text}`;
    let width = widthCache.get(key);
    if (width === undefined) {
      if (context) context.font = `${WEIGHT} ${sizePx}px ${fontFamily}`;
      width = context?.measureText(text).width ?? widthOf(text, { size: sizePx, isBold: true });
      widthCache.set(key, width);
    }
    return width;
  };
}

/** Measures texts in the font of the page. The result is renewed when this font has been loaded. */
export function useMeasure(): Measure {
  const [measure, setMeasure] = useState<Measure>(createMeasure);
  useEffect(() => {
    let isCancelled = false;
    if (document.fonts.status === 'loaded') return;
    void document.fonts.ready.then(() => {
      if (!isCancelled) setMeasure(createMeasure);
    });
    return () => {
      isCancelled = true;
    };
  }, []);
  return measure;
}
