/** Widths and heights of cards at each level of detail. */
import { widthOf } from '../text/text-width';
import type { Level, DiagramNode } from './types';

/** The size classes of cards outside collapsed groups. `slim` is a narrow `plain` card. */
export type SizeClass = 'full' | 'plain' | 'slim' | 'line' | 'tile';

export interface CardSize {
  width: number;
  /** The preferred width, which is used if links stay long enough. */
  preferredWidth: number;
  height: number;
}

export const LEVELS: Readonly<Record<SizeClass, Level>> = {
  full: 'full',
  plain: 'plain',
  slim: 'plain',
  line: 'line',
  tile: 'tile',
};

/** Heights of a traffic source with two large metrics, tried in order. The last has no room for the bar below them. */
export const SOURCE_HEIGHTS = [144, 132, 118] as const;

const HEIGHTS: Readonly<Record<SizeClass, number>> = { full: 84, plain: 84, slim: 84, line: 48, tile: 74 };

/** The width needed besides the name, the minimum width, and the preferred width in an outer and an inner lane. */
const WIDTHS: Readonly<
  Record<SizeClass, readonly [beside: number, least: number, outer: number, inner: number]>
> = {
  full: [150, 232, 296, 272],
  plain: [108, 176, 240, 240],
  slim: [52, 148, 176, 176],
  line: [124, 176, 280, 264],
  tile: [8, 78, 124, 124],
};
const SOURCE_WIDTHS: typeof WIDTHS = {
  full: [150, 256, 296, 296],
  plain: [100, 200, 296, 256],
  slim: [60, 160, 200, 200],
  line: [168, 216, 296, 280],
  tile: [8, 104, 124, 124],
};

/** The width of the name on a card, in whole pixels. */
export function nameWidth(name: string): number {
  return Math.ceil(widthOf(name, { size: 15, isBold: true }));
}

/** @param sourceHeight the height of a traffic source; 0 to make it as tall as other cards */
export function cardSize(
  { id, isSource }: DiagramNode,
  sizeClass: SizeClass,
  sourceHeight: number,
  isOuter: boolean,
): CardSize {
  const [beside, least, outer, inner] = (isSource ? SOURCE_WIDTHS : WIDTHS)[sizeClass];
  const width = Math.max(least, nameWidth(id) + beside);
  const isTall = isSource && sourceHeight > 0 && sizeClass !== 'tile';
  return {
    width,
    preferredWidth: Math.max(width, isOuter ? outer : inner),
    height: isTall ? sourceHeight : HEIGHTS[sizeClass],
  };
}

/** An expanded card below this height has no room under its name. From this width on, its widgets fit beside it. */
export const FLAT_CARD = { height: 60, width: 310 };
