import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isLong } from '../../../kernel/testing/effort';
import { examplesOf, shownFunctionsOf } from '../../../labs/testing/lit-code';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import type { FunctionCounts } from '../../../protocol/messages';
import { lineText } from '../../../run/shared/listing';
import type { ShownFunction } from '../../../scenario/lab/shown-code';
import { formatCount } from '../../../drawing/text/format';
import { countedLines, inCallOrder, litLines, probeOfLine, spokenLine, type PanelLine } from './lines';
import { measureRemark, piecesOf, rowsOf, valueLabel } from './rows';
import { describeIdleCounts, describeLastCall, describeMiss } from './words';

const ids = isLong ? testedLabs.map(({ id }) => id) : ['raft', 'circuit-breaker', 'saga'];
const labs = await Promise.all(
  ids.map(async (id) => ({ ...(await openLab(id)), functions: await shownFunctionsOf(id) })),
);

/** A panel, a phone, and the least. */
const WIDTHS = [78, 48, 24];

/** Nothing is lost, overlaps or leaves the panel, and each value touches its operand. */
function expectToFit(line: PanelLine, columns: number): void {
  const rows = rowsOf(line, columns);
  expect(rows.map(({ code }) => (code ? line.text.slice(code.from, code.to) : '')).join('')).toBe(line.text);
  expect(rows.flatMap(({ labels }) => labels)).toHaveLength(line.operands.length);
  expect(rows.filter(({ hasRemark }) => hasRemark)).toHaveLength(line.remark ? 1 : 0);
  let operands: [from: number, to: number][] = [];
  for (const { code, labels, hasRemark } of rows) {
    const shift = code ? code.indent - code.from : 0;
    if (code) operands = line.operands.map(({ from, to }) => [from + shift, to + shift]);
    let end = code ? code.to + shift : -1;
    for (const { column, earlier, last } of labels) {
      expect(column).toBeGreaterThan(end);
      end = column + earlier.length + last.length;
      expect(operands.some(([from, to]) => column < to && from < end)).toBe(true);
    }
    const remark = hasRemark && line.remark ? measureRemark(line.remark, columns).width : 0;
    expect(end + remark).toBeLessThanOrEqual(columns);
  }
}

function countsOf({ probes }: ShownFunction, times: number): FunctionCounts {
  const trues = probes.map(({ role }) => (role === 'test' || role === 'result' ? times : undefined));
  return { calls: times, runs: probes.map(() => times), trues };
}

describe.each(labs)('the listing of the lab $id', { timeout: 120_000 }, ({ lab, functions }) => {
  it('shows every call whole, at every width, with the functions that ran first', () => {
    for (const { explained } of examplesOf(lab, functions, false)) {
      const order = inCallOrder(functions, explained);
      expect(order).toHaveLength(functions.length);
      expect(order[0].key).toBe(explained.calls[0].key);
      for (const shown of order) {
        const call = explained.calls.find(({ key }) => key === shown.key);
        const lines = call ? litLines(shown, call, explained) : [];
        const isDecided = lines.some(({ tone }) => tone === 'decided');
        expect(lines.filter(({ remark }) => remark?.isTagged)).toHaveLength(isDecided ? 1 : 0);
        lines.forEach((line, index) => {
          for (const columns of WIDTHS) expectToFit(line, columns);
          const pieces = piecesOf(shown.lines[index], line, { from: 0, to: line.text.length });
          expect(pieces.map(({ text }) => text).join('')).toBe(line.text);
        });
      }
    }
  });

  it('keeps its rows while the counts grow', () => {
    for (const shown of functions)
      for (const columns of WIDTHS) {
        const heights = (counts?: FunctionCounts) =>
          countedLines(shown, counts).map((line) => rowsOf(line, columns).length);
        for (const times of [1, 9_999, 9_999_999]) expect(heights(countsOf(shown, times))).toEqual(heights());
      }
  });

  it('dims a function that is never called', () => {
    const tones = functions.flatMap((shown) => countedLines(shown, undefined).map(({ tone }) => tone));
    expect(new Set(tones)).toEqual(new Set(['dim']));
  });
});

it('places any values below any operands', async () => {
  const values = fc.array(fc.stringMatching(/^[a-z0-9 ]{1,50}$/), { minLength: 1, maxLength: 8 });
  const words = fc.array(fc.tuple(fc.stringMatching(/^[a-z]{1,30}$/), fc.option(values)), { minLength: 1 });
  await fc.assert(
    fc.property(words, values, fc.integer({ min: 24, max: 100 }), (parts, result, columns) => {
      const remark = { count: '×12', values: result, isTagged: true, reserve: 0 };
      const line: PanelLine = {
        number: 1,
        text: ' ',
        tone: 'lit',
        skipped: [],
        operands: [],
        changes: [],
        remark,
      };
      for (const [word, below] of parts) {
        const from = line.text.length + 1;
        line.text += ` ${word}`;
        if (below) line.operands.push({ from, to: line.text.length, values: below });
      }
      expectToFit(line, columns);
    }),
    { seed: 1 },
  );
});

it('starts the value of a parameter below its name', () => {
  const operands = [11, 18].map((from) => ({ from, to: from + 2, values: ['x'.repeat(40)] }));
  const line = { number: 1, text: 'function f(me: A, to: B) {', skipped: [], changes: [], remark: null };
  for (const columns of [78, 48]) {
    const labels = rowsOf({ ...line, operands, tone: 'plain' }, columns).flatMap((row) => row.labels);
    expect(labels.map(({ column }) => column)).toEqual([11, 18]);
  }
});

it('writes the earlier values of a loop, unless they are all the same', () => {
  expect(valueLabel(['1', '2', '3'], 78)).toMatchObject({ earlier: '1, 2, ', last: '3' });
  expect(valueLabel(['5', '5'], 78)).toMatchObject({ earlier: '', last: '5' });
  expect(valueLabel(['false', 'false', 'false', 'true'], 78).earlier).toBe('… false, false, ');
  expect([9_999, 10_000, 12_345_678].map(formatCount).slice(1)).toEqual(['10k', '12M']);
});

describe('a click on a line', async () => {
  const all = await shownFunctionsOf('raft');
  const shown = all.find(({ name }) => name === 'requestVote') ?? all[0];
  const texts = shown.lines.map(lineText);
  const target = (words: string): string | null => {
    const index = texts.findIndex((text) => text.includes(words));
    const probe = probeOfLine(shown, shown.firstLine + index);
    return probe === null ? null : texts.join('\n').slice(shown.probes[probe].from, shown.probes[probe].to);
  };

  it('waits for the last statement that starts there', () => {
    expect(target('if (!upToDate')).toMatch(/^return '\w+';$/);
  });

  it('waits for the statement that it continues, or that its comment is about', () => {
    expect(target('rpc.lastLogIndex >=')).toMatch(/^const upToDate =/);
    expect(target('// One vote per term')).toMatch(/^const canVote =/);
  });

  it('waits for any call at the signature', () => {
    expect(target('function requestVote')).toBeNull();
  });

  it('says for how long it has searched', () => {
    expect(describeMiss(128, 60_000_000)).toBe('Line 128 does not run in the next 60 s.');
  });
});

it('says when the lit event is not the one on screen', () => {
  const call = { event: 7, atUs: 2_583_000 };
  expect(describeLastCall(call, { us: 2_583_000, events: 7 }, null)).toBeNull();
  expect(describeLastCall(call, { us: 2_595_000, events: 9 }, { event: 7 })).toBeNull();
  expect(describeLastCall(call, { us: 2_595_000, events: 7 }, null)).toBe(
    'Last call: 12 ms earlier, at 2.583 s.',
  );
  expect(describeLastCall(call, { us: 2_583_000, events: 8 }, { event: 8 })).toBe(
    'Not in this step. Last call: 1 event earlier, at 2.583 s.',
  );
  expect(describeLastCall(null, { us: 0, events: 0 }, null)).toMatch(/^No recent call/);
});

it('says so when nothing has been counted for a while', () => {
  const counts = (calls: number) => ({
    sinceUs: 1e6,
    isSample: false,
    functions: { f: { calls, runs: [], trues: [] } },
  });
  expect(describeIdleCounts(counts(0), 9e6)).toMatch(/^No recent call/);
  expect(describeIdleCounts(counts(0), 1.1e6)).toBeNull();
  expect(describeIdleCounts(counts(1), 9e6)).toBeNull();
});

it('reads a line aloud with its values', () => {
  const remark = { count: '', values: ['true'], isTagged: true, reserve: 0 };
  const operands = [{ from: 7, to: 9, values: ['false'] }];
  const line = {
    number: 3,
    text: '  if (!ok) stop();',
    skipped: [],
    operands,
    changes: ['n: 1 → 2'],
    remark,
  };
  expect(spokenLine({ ...line, tone: 'decided' })).toBe(
    'Line 3, decided: if (!ok) stop();. ok is false. Result: true. n: 1 → 2',
  );
});
