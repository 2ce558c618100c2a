/** Measures the font size that the layout of a chart needs. */
import { useEffect, useState, type RefObject } from 'react';
import { useSize } from '../../../ui/use-size';

/** The computed font size of an element, which in presentations scales with the screen. Null until measured. */
export function useFontSize(ref: RefObject<HTMLElement | null>): number | null {
  const size = useSize(ref);
  const [fontSize, setFontSize] = useState<number | null>(null);
  useEffect(() => {
    if (size && ref.current) setFontSize(parseFloat(getComputedStyle(ref.current).fontSize));
  }, [ref, size]);
  return fontSize;
}
