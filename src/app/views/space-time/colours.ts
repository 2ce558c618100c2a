/** Reads the theme's colours and fonts for the sequence diagram from CSS variables. */
import { readPalette, type Palette } from '../../../drawing/pens/colours';

export interface SpaceTimePalette extends Palette {
  /** The colour of the horizontal grid lines. */
  gridLine: string;
  good: string;
  /** The faint fill of the band that marks a fault. */
  faultBand: string;
  mono: string;
}

/** Reads the current colours. This must be repeated when the theme changes. */
export function readSpaceTimePalette(): SpaceTimePalette {
  const style = getComputedStyle(document.documentElement);
  const token = (name: string): string => style.getPropertyValue(name).trim();
  return {
    ...readPalette(),
    gridLine: token('--line'),
    good: token('--ok'),
    faultBand: token('--youbg'),
    mono: token('--mono'),
  };
}
