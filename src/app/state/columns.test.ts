import { assert, boolean, integer, property, shuffledSubarray } from 'fast-check';
import { expect, it } from 'vitest';
import { TOOLS } from './tools';
import { arrangeColumns } from './columns';

it('places each open tool once, and hides the charts only for Code', async () => {
  await assert(
    property(
      shuffledSubarray([...TOOLS]),
      integer({ min: 900, max: 3840 }),
      boolean(),
      (tools, width, all) => {
        const { charts, belowChart, toolColumns } = arrangeColumns(tools, width, all);
        expect([...belowChart, ...toolColumns.flat()]).toEqual(tools);
        expect(charts === 'none').toBe(tools.includes('code') && width < 1700);
        if (belowChart.length > 0) expect(charts).toBe('column');
        if (tools.includes('controls')) expect(belowChart).toEqual([]);
      },
    ),
  );
});

it('opens the story below the first chart on a laptop, and in its own column elsewhere', () => {
  expect([1191, 1192, 1699, 1700].map((width) => arrangeColumns(['story'], width, false))).toEqual([
    { charts: 'row', belowChart: [], toolColumns: [['story']] },
    { charts: 'column', belowChart: ['story'], toolColumns: [] },
    { charts: 'column', belowChart: ['story'], toolColumns: [] },
    { charts: 'column', belowChart: [], toolColumns: [['story']] },
  ]);
});
