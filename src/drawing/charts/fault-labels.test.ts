/** The labels of faults on the charts, after random faults in the labs. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { boxesOverlap } from '../geometry';
import { freePlays } from '../../labs/testing/free-play';
import { sessionOf } from '../../labs/testing/runs';
import { everyNth, isLong } from '../../kernel/testing/effort';
import type { Fault } from './chart';
import { placeFaultLabels } from './fault-labels';
import { Labels } from './labels';
import { layoutChart, type ChartStyle } from './layout';
import { rowOf, type Row } from './row';
import { subjectOf } from './subject';
import { labs, rowInputAt } from './testing/playback';

/** The plot of the first chart: in a column, a tablet's row, on a phone, on the stage, and in an image. */
const STYLES = [
  { width: 294, height: 130, fontSize: 12, axisPx: 52 },
  { width: 130, height: 110, fontSize: 12 },
  { width: 210, height: 75, fontSize: 12 },
  { width: 380, height: 90, fontSize: 18 },
  { width: 430, height: 240, fontSize: 13 },
].map((size): ChartStyle => ({ ...size, namesFaults: true, ground: 'panel' }));
/** The radius of the dot at the end of a curve. */
const DOT_PX = 4;

function expectClearLabels({ first: [chart], frame }: Row, style: ChartStyle): void {
  const { labels, plot } = layoutChart(chart, frame, style);
  const boxes = labels.map((label) => ({ ...label, ...new Labels(style.fontSize).boxOf(label) }));
  const ofFaults = boxes.filter(({ ink }) => ink === 'you');
  for (const box of ofFaults) {
    expect(box.y + box.height, `${box.text} is in the plot`).toBeLessThanOrEqual(plot.y - DOT_PX);
    expect(
      Math.min(box.x, box.y, style.width + 1.5 - box.x - box.width),
      `${box.text} is cut`,
    ).toBeGreaterThanOrEqual(0);
    expect(boxes.filter((other) => other !== box && boxesOverlap(box, other))).toEqual([]);
  }
  const named = frame.faults.filter(({ words, toUs }) => words !== '' && toUs >= frame.range.fromUs);
  const text = ofFaults.map((box) => box.text).join(', ');
  const omitted = Number(/^\+(\d+)/.exec(text)?.[1] ?? 0);
  const isNamed = ({ words, brief = words }: Fault): boolean =>
    text.includes(words) ||
    text.includes(brief) ||
    brief.startsWith(/^(?:\+\d+, )?(.{3,})…$/.exec(text)?.[1] ?? text);
  expect(text === '').toBe(named.length === 0);
  expect(
    named.slice(omitted).filter((fault) => !isNamed(fault)),
    text,
  ).toEqual([]);
}

it('gives two close faults a label each, which touches its line', () => {
  const labels = new Labels(12);
  const faults = [
    { words: 'Partition s1 and s2', x: 150 },
    { words: 'Heal everything', x: 215 },
  ];
  const placed = placeFaultLabels(faults, [0, 290], labels);
  expect(placed.map(({ text }) => text)).toEqual(faults.map(({ words }) => words));
  for (const [i, { text, x }] of placed.entries()) {
    expect(x).toBeLessThanOrEqual(faults[i].x + 4);
    expect(x + labels.widthOf(text)).toBeGreaterThanOrEqual(faults[i].x - 4);
  }
});

it('keeps the labels of any faults in order, apart and within their room', async () => {
  const fault = fc.record({
    words: fc.constantFrom('Heal', 'Crash s1', 'Slow database ×10', 'Partition s1 and s2 from s3'),
    brief: fc.constantFrom(undefined, 'Cut'),
    // A fault may have begun before the plot does.
    percent: fc.integer({ min: -10, max: 100 }),
  });
  const room = fc.record({
    left: fc.nat(60),
    width: fc.integer({ min: 60, max: 900 }),
    fontSize: fc.integer({ min: 12, max: 18 }),
  });
  await fc.assert(
    fc.property(
      fc.array(fault, { minLength: 1, maxLength: 8 }),
      room,
      (faults, { left, width, fontSize }) => {
        const labels = new Labels(fontSize);
        const marked = faults
          .map(({ percent, ...texts }) => ({ ...texts, x: left + (width * percent) / 100 }))
          .sort((a, b) => a.x - b.x);
        const placed = placeFaultLabels(marked, [left, left + width], labels);
        expect(placed).not.toEqual([]);
        let end = left;
        for (const { text, x } of placed) {
          expect(x, text).toBeGreaterThanOrEqual(end);
          end = x + labels.widthOf(text);
        }
        expect(end).toBeLessThanOrEqual(left + width + 1e-9);
      },
    ),
    { seed: 1, numRuns: 1_000 },
  );
});

describe.each(everyNth(labs, 4, 2))('the labels of faults in $id', async ({ lab, lesson }) => {
  it.each((await freePlays(lab, [1, 4], isLong ? 6 : 2)).map((inputs) => ({ inputs })))(
    'stand above the plot, clear of each other, after $inputs',
    ({ inputs }) => {
      const session = sessionOf(lab, { inputs, knobs: lesson?.opening });
      for (const us of [4_000_000, 7_300_000]) {
        session.advance(us);
        const row = rowOf(rowInputAt(session, lab, subjectOf(lab, lesson, null)));
        for (const style of STYLES) expectClearLabels(row, style);
      }
    },
  );
});
