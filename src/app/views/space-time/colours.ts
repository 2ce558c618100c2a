/** Reads the theme's colours and fonts for the sequence diagram from CSS variables. */
import { readPalette, type Palette } from '../../../ui/colours';

export interface Ink extends Palette {
  /** The colour of the horizontal grid lines. */
  hair: string;
  good: string;
  /** The faint fill of the band that marks a fault. */
  you2: string;
  mono: string;
}

/** Reads the current colours. This must be repeated when the theme changes. */
export function readInk(): Ink {
  const style = getComputedStyle(document.documentElement);
  const token = (name: string): string => style.getPropertyValue(name).trim();
  return {
    ...readPalette(),
    hair: token('--line'),
    good: token('--ok'),
    you2: token('--youbg'),
    mono: token('--mono'),
  };
}
