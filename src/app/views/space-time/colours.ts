/** Reads the theme's colours and fonts for the sequence diagram from CSS variables. */
import { readPalette, readTokens, type Palette } from '../../../drawing/pens/colours';
import { nodeLook } from '../../../drawing/node-look';

export interface SpaceTimePalette extends Palette {
  /** The colour of the horizontal grid lines. */
  gridLine: string;
  good: string;
  /** The faint fill of the band that marks a fault. */
  faultBand: string;
  downName: string;
  mono: string;
}

/** Reads the current colours. This must be repeated when the theme changes. */
export function readSpaceTimePalette(): SpaceTimePalette {
  const token = readTokens();
  return {
    ...readPalette(),
    gridLine: token('line'),
    good: token('ok'),
    faultBand: token('youbg'),
    downName: token(nodeLook('down').label ?? 'ink'),
    mono: token('mono'),
  };
}
