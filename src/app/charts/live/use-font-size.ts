import { useEffect, useState, type RefObject } from 'react';
import { useSize } from '../../../ui/use-size';

/** The font size that style sheets give an element, which on a stage follows the screen. Null before it is known. */
export function useFontSize(ref: RefObject<HTMLElement | null>): number | null {
  const size = useSize(ref);
  const [fontSize, setFontSize] = useState<number | null>(null);
  useEffect(() => {
    if (size && ref.current) setFontSize(parseFloat(getComputedStyle(ref.current).fontSize));
  }, [ref, size]);
  return fontSize;
}
