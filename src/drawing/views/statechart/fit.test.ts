import { describe, expect, it } from 'vitest';
import { isLong } from '../../../kernel/testing/effort';
import { allMachines } from '../../../patterns/machine/testing/all-machines';
import type { StateChart } from '../../../protocol/messages';
import type { Point } from '../../geometry';
import { widthOf } from '../../text/text-width';
import { edgeKey } from './arrows';
import { filterChart } from './filter-chart';
import { excerptsOf, fitStrip, fitView, STRIP_HEIGHT_PX, VIEW_WIDTH_PX } from './fit';
import { boundsOf, overlapArea, type Box } from './geometry';
import type { Measure } from './labels';
import type { ChartLayout } from './layout';

const measure: Measure = (text, size) => widthOf(text, { size, isBold: true });

const PANEL_PX = 560;
const WIDTHS = isLong ? [280, 340, 400, 480, PANEL_PX, 640, 800] : [340, PANEL_PX];

function chartOf(id: string, options: string[] = []): StateChart {
  const [{ chart }] = allMachines.filter((one) => one.chart.id === id);
  return filterChart(chart, options);
}

function isInside({ x, y }: Point, box: Box, margin: number): boolean {
  return x > box.x - margin && x < box.x + box.w + margin && y > box.y - margin && y < box.y + box.h + margin;
}

/** All that is wrong with a drawing of the chart. */
function faultsOf(chart: StateChart, { view, cards, parts, shortened }: ChartLayout): string[] {
  const boxes = [
    ...cards.map(({ id, box }) => ({ name: id, box })),
    ...parts.map(({ from, to, label }) => ({ name: `label ${from}>${to}`, box: label })),
  ];
  const faults = boxes.flatMap(({ name, box }, i) =>
    boxes
      .slice(i + 1)
      .flatMap((other) => (overlapArea(box, other.box) > 0 ? `${name} over ${other.name}` : [])),
  );
  const isWithin = ({ x, y, w, h }: Box): boolean =>
    isInside({ x, y }, view, 0.01) && isInside({ x: x + w, y: y + h }, view, 0.01);
  for (const { name, box } of boxes) if (!isWithin(box)) faults.push(`${name} is cut`);
  for (const { from, to, route, label, align } of parts) {
    if (!isWithin(route.bounds)) faults.push(`${from}>${to} is cut`);
    const touches = (id: string, index: number): boolean =>
      cards.some((card) => card.id === id && isInside(route.points[index], card.box, 1));
    if (!touches(to, route.points.length - 1) || (from !== '' && !touches(from, 0)))
      faults.push(`${from}>${to} misses its states`);
    route.points.slice(1).forEach((point, i) => {
      const line = boundsOf([point, route.points[i]].map(({ x, y }) => ({ x, y, w: 0.01, h: 0.01 })));
      for (const { name, box } of boxes) {
        const inner = { x: box.x + 0.5, y: box.y + 0.5, w: box.w - 1, h: box.h - 1 };
        const interrupts = box === label && align === 'across';
        if (!interrupts && overlapArea(line, inner) > 0) faults.push(`${from}>${to} through ${name}`);
      }
    });
  }
  const labelled = parts.flatMap(({ form }) => form.rows.flatMap(({ keys }) => keys));
  for (const edge of chart.edges)
    if ((edge.from !== edge.to || !shortened) && !labelled.includes(edgeKey(edge)))
      faults.push(`${edgeKey(edge)} has no label`);
  if (cards.length !== chart.modes.length) faults.push('a state is missing');
  return faults;
}

describe('the strip', () => {
  const cases = allMachines.flatMap(({ chart }) => WIDTHS.map((width) => ({ id: chart.id, chart, width })));

  it.each(cases)(
    'draws $id, or an excerpt with the last transition, cleanly in $width px',
    ({ chart, width }) => {
      const hasCounts = chart.id === 'saga';
      for (const drawn of [filterChart(chart, []), ...(isLong || width === PANEL_PX ? [chart] : [])]) {
        const whole = fitStrip(drawn, width, hasCounts, measure);
        const edges = isLong ? drawn.edges : [drawn.edges[0], drawn.edges[drawn.edges.length - 1]];
        const parts = whole ? [[drawn]] : edges.map((edge) => excerptsOf(drawn, edge.to, edge).slice(0, -1));
        for (const excerpts of parts) {
          let found: [StateChart, ChartLayout] | undefined;
          for (const part of excerpts) {
            const layout = whole ?? fitStrip(part, width, hasCounts, measure);
            if (layout) found = [part, layout];
            if (layout) break;
          }
          expect(found && faultsOf(...found)).toEqual([]);
          expect(found?.[1].view.w).toBe(width);
          expect(found?.[1].view.h).toBeLessThanOrEqual(STRIP_HEIGHT_PX);
        }
      }
    },
  );

  it.each([
    ['circuit-breaker', ['nextCall']],
    ['circuit-breaker', ['timer']],
    ['raft-role', []],
  ])('draws %s with the options %j in one row', (id, options) => {
    const layout = fitStrip(chartOf(id, options), PANEL_PX, false, measure);
    expect(layout?.cards.map(({ box }) => box.y)).toEqual([0, 0, 0]);
    expect(layout?.view.h).toBeLessThanOrEqual(100);
  });

  it('draws the whole saga with its counts', () => {
    expect(fitStrip(chartOf('saga'), PANEL_PX, true, measure)?.cards).toHaveLength(6);
  });
});

describe('the view', () => {
  it.each(isLong ? allMachines.map(({ chart }) => chart.id) : ['circuit-breaker', 'raft-role', 'saga'])(
    'fits %s cleanly into a low window',
    (id) => {
      const chart = chartOf(id, ['nextCall']);
      const layout = fitView(chart, VIEW_WIDTH_PX.usual, id === 'saga', measure);
      expect(layout.view.h).toBeLessThanOrEqual(id === 'failover' ? 310 : 230);
      expect(faultsOf(chart, layout)).toEqual([]);
    },
  );

  const charts = allMachines.flatMap(({ chart }) => [filterChart(chart, []), chart]);
  const widths = Object.values(VIEW_WIDTH_PX);

  it.each(charts.flatMap((chart) => widths.map((width) => ({ chart, width }))))(
    'draws $chart.id with $chart.edges.length edges cleanly in $width px',
    ({ chart, width }) => {
      const layout = fitView(chart, width, chart.id === 'saga', measure);
      expect(faultsOf(chart, layout)).toEqual([]);
      // Only the participant of three-phase commit has ten states.
      expect(layout.view.w / width).toBeLessThanOrEqual(chart.modes.length < 10 ? 1.2 : 1.5);
    },
  );

  it.each([1, 2, 3, 5, 6, 7, 8, 10])(
    'draws a ring of %i states without descriptions cleanly, and the same again',
    (count) => {
      const ids = Array.from({ length: count }, (_, i) => `mode${i}`);
      const edges = ids.flatMap((from, i) => [
        { from, event: 'next', guard: 'isReady', to: ids[(i + 1) % count] },
        { from, event: 'back', guard: '', to: ids[(i + count - 1) % count] },
        { from, event: 'again', guard: '', to: from },
      ]);
      const chart = {
        id: 'ring',
        initial: ids[0],
        modes: ids.map((id) => ({ id, title: id, help: '' })),
        edges,
      };
      const layout = fitView(chart, 700, false, measure);
      expect(faultsOf(chart, layout)).toEqual([]);
      expect(fitView(chart, 700, false, measure)).toEqual(layout);
    },
  );

  it('draws a machine without edges', () => {
    const chart = { ...chartOf('lease'), edges: [] };
    expect(faultsOf(chart, fitView(chart, VIEW_WIDTH_PX.phone, false, measure))).toEqual([]);
  });
});
