/** The attributes with which a chart is drawn, for Recharts and for the SVG writer alike. */
import type { Ink } from '../pens/colours';
import type { Series } from './chart';
import type { Label } from './labels';
import type { ChartStyle, Patch } from './layout';

export type ColourOf = (ink: Ink) => string;
export type Attributes = Readonly<Record<string, string | number | undefined>>;

export const cssColour: ColourOf = (ink) => `var(--${ink})`;

/** Ends the id of a series that shows the spread across seeds. */
export const SPREAD_SUFFIX = ' spread';

const OPACITY = { solid: 0.88, tint: 0.16, hatch: 1 };

/** @param hatch the id of the pattern */
export function areaPaint({ ink, fill = 'tint' }: Series, colour: ColourOf, hatch: string) {
  return {
    fill: fill === 'hatch' ? `url(#${hatch})` : colour(ink),
    fillOpacity: OPACITY[fill],
    stroke: 'none',
  };
}

export function linePaint({ ink, stroke, dash }: Series, colour: ColourOf) {
  return {
    fill: 'none',
    stroke: colour(ink),
    strokeWidth: stroke,
    strokeDasharray: dash,
    strokeLinecap: 'round',
    strokeLinejoin: 'round',
  } as const;
}

export function patchPaint({ ink, opacity, ...box }: Patch, colour: ColourOf): Attributes {
  return { ...box, fill: colour(ink), fillOpacity: opacity };
}

export function labelPaint(label: Label, { fontSize, ground }: ChartStyle, colour: ColourOf): Attributes {
  const { x, y, anchor, ink, isBold, hasHalo } = label;
  const halo = { stroke: colour(ground), strokeWidth: 3, strokeLinejoin: 'round', paintOrder: 'stroke' };
  return {
    x,
    y,
    textAnchor: anchor,
    fill: colour(ink),
    fontSize,
    fontWeight: isBold && 600,
    ...(hasHalo && halo),
  };
}

export const HATCH = {
  pattern: { width: 6, height: 6, patternUnits: 'userSpaceOnUse', patternTransform: 'rotate(45)' },
  stripe: (colour: ColourOf): Attributes => ({
    width: 2,
    height: 6,
    fill: colour('ink3'),
    fillOpacity: 0.45,
  }),
};
