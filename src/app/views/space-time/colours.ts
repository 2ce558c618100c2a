/** Colours of the theme for the diagram. */
import { readPalette, type Palette } from '../../../ui/colours';

export interface Ink extends Palette {
  /** The colour of the horizontal lines at round times. */
  hair: string;
  good: string;
  /** A faint background for the user's selection. */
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
