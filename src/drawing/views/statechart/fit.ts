/** Chooses the drawing of a machine for the space of the view, or of the strip above the code. */
import type { ChartEdge, StateChart } from '../../../protocol/messages';
import { LABEL_PX, type Measure } from './labels';
import { layoutChart, type ChartLayout, type ChartStyle } from './layout';

export const TITLE_PX = 13;
export const PILL_HEIGHT_PX = 24;
/** The part of a pill that holds the number of other operations in its state: four digits. */
export const COUNT_PX = 34;
export const STRIP_HEIGHT_PX = 154;
/** The view lays a machine out for one of these widths and scales it, so that no panel rearranges its states. */
export const VIEW_WIDTH_PX = { usual: 460, phone: 340 };

const PILLS = { cardHeight: PILL_HEIGHT_PX, minCardWidth: 64, hasLoops: false, marksGuards: false };
const CARDS = { cardHeight: 40, titlePx: TITLE_PX, minCardWidth: 84, cardPadding: 32, marksGuards: true };
const NARROW_CARDS = { ...CARDS, minCardWidth: 88, cardPadding: 20 };

function pillsOf(hasCounts: boolean): ChartStyle {
  return hasCounts
    ? { ...PILLS, titlePx: LABEL_PX, cardPadding: 14 + COUNT_PX }
    : { ...PILLS, titlePx: TITLE_PX, cardPadding: 24 };
}

/** The heights at which a grid is tried. The first leaves room for the transitions in the lowest window. */
const VIEW_HEIGHTS_PX = [230, 310];
/** The widths at which a tall grid is tried, as multiples of the available one. A wider drawing is scaled down. */
const WIDTH_FACTORS = [1, 1.1, 1.2, 1.35, 1.5, 1.75, 2, 2.5, 3, 4];
const MIN_WIDTH_PX = 280;

/**
 * The roomiest grid that fits the width in little height, else one that is as tall as it has to be.
 * @throws RangeError for a machine that is far denser than those of the patterns, which the tests all draw
 */
export function fitView(chart: StateChart, width: number, hasCounts: boolean, measure: Measure): ChartLayout {
  for (const height of VIEW_HEIGHTS_PX)
    for (const style of [{ ...CARDS, hasLoops: true }, { ...CARDS, hasLoops: false }, pillsOf(hasCounts)]) {
      const grid = layoutChart(chart, { width, height }, style, measure);
      if (grid) return grid;
    }
  for (const factor of WIDTH_FACTORS)
    for (const hasLoops of factor === 1 ? [true, false] : [false]) {
      const space = { width: Math.round(Math.max(MIN_WIDTH_PX, width) * factor), height: Infinity };
      const grid = layoutChart(chart, space, { ...NARROW_CARDS, hasLoops }, measure);
      if (grid) return grid;
    }
  throw new RangeError(`The machine ${chart.id} has too many states or transitions to be drawn.`);
}

/** Null when the chart does not fit the strip. */
export function fitStrip(
  chart: StateChart,
  width: number,
  hasCounts: boolean,
  measure: Measure,
): ChartLayout | null {
  return layoutChart(chart, { width, height: STRIP_HEIGHT_PX }, pillsOf(hasCounts), measure);
}

/**
 * Ever smaller parts of a chart around a state: with all its neighbours, with the states that can follow, with the one
 * from which it was just entered, and alone.
 */
export function excerptsOf(chart: StateChart, state: string, taken: ChartEdge | null): StateChart[] {
  const isTaken = ({ from, to }: ChartEdge): boolean => from === taken?.from && to === taken.to;
  const filters: ((edge: ChartEdge) => boolean)[] = [
    (edge) => edge.from === state || edge.to === state || isTaken(edge),
    (edge) => edge.from === state || isTaken(edge),
    isTaken,
    () => false,
  ];
  return filters.map((isKept) => {
    const edges = chart.edges.filter(isKept);
    const modes = chart.modes.filter(
      ({ id }) => id === state || edges.some(({ from, to }) => id === from || id === to),
    );
    return { ...chart, initial: modes[0]?.id ?? state, modes, edges };
  });
}
