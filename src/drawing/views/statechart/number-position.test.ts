import { expect, it } from 'vitest';
import { everyNth } from '../../../kernel/testing/effort';
import { allMachines } from '../../../patterns/machine/testing/all-machines';
import { widthOf } from '../../text/text-width';
import { filterChart } from './filter-chart';
import { fitStrip, fitView, VIEW_WIDTH_PX } from './fit';
import { boxAround, overlapArea } from './geometry';
import { PAD_PX, type Measure } from './labels';
import { NUMBER_RADIUS_PX, numberPosition } from './number-position';

const measure: Measure = (text, size) => widthOf(text, { size, isBold: true });

it.each(everyNth(allMachines, 3).map(({ chart }) => filterChart(chart, [])))(
  'no number of a trail covers a word of $id',
  (chart) => {
    const hasCounts = chart.id === 'saga';
    const views = Object.values(VIEW_WIDTH_PX).map((width) => fitView(chart, width, hasCounts, measure));
    const covered = [...views, fitStrip(chart, 720, hasCounts, measure) ?? []].flat().flatMap((layout) => {
      const words = [
        ...layout.cards.map(({ box }) => ({ ...box, x: box.x + 6, w: box.w - 12 })),
        ...layout.parts.map(({ label }) => ({ ...label, x: label.x + PAD_PX, w: label.w - 2 * PAD_PX })),
      ];
      return layout.parts
        .filter(({ kind }) => kind !== 'loop')
        .filter((arrow) => {
          const number = boxAround(numberPosition(layout, arrow), 2 * NUMBER_RADIUS_PX, 2 * NUMBER_RADIUS_PX);
          return words.some((box) => overlapArea(number, box, -1) > 0);
        })
        .map(({ from, to }) => `${from} → ${to} at ${layout.view.w} px`);
    });
    expect(covered).toEqual([]);
  },
);
