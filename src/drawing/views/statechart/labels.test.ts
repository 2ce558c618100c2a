import { describe, expect, it } from 'vitest';
import { labelForms, LABEL_PX, MARK_PX, PAD_PX, type Measure } from './labels';
import { edgeKey, type ChartArrow } from './arrows';

const measure: Measure = (text, sizePx) => (text.length * sizePx) / 2;

const edge = (event: string, guard = ''): ChartArrow['edges'][number] => ({
  from: 'a',
  event,
  guard,
  to: 'b',
});
const bundle = (...edges: ChartArrow['edges']): ChartArrow => ({ kind: 'bundle', from: 'a', to: 'b', edges });

describe('labelForms', () => {
  const part = bundle(edge('ends', 'tooMany'), edge('ends', 'tooSlow'), edge('timer'));

  it('says the same in one line, and in a row for each edge', () => {
    const forms = labelForms(part, measure, true).slice(0, 2);
    expect(forms.map(({ rows }) => rows.map(({ text }) => text))).toEqual([
      ['ends [too many]', 'or ends [too slow]', 'or timer'],
      ['ends [too many]', 'ends [too slow]', 'timer'],
    ]);
    for (const { rows } of forms) expect(rows.flatMap(({ keys }) => keys)).toEqual(part.edges.map(edgeKey));
  });

  it('is as wide as its widest row, with room for the mark of a guard', () => {
    const [, lines] = labelForms(part, measure, true);
    const half = LABEL_PX / 2;
    expect(lines.w).toBe(15 * half + MARK_PX + 2 * PAD_PX);
    expect(labelForms(part, measure, false)[1].w).toBe(15 * half + 2 * PAD_PX);
  });

  it('says plain words once, and long ones in two rows', () => {
    const worded = [
      ['a', 'times out'],
      ['b', 'times out'],
      ['c', 'gets a majority of votes'],
    ];
    const [, , form] = labelForms(
      bundle(...worded.map(([event, says]) => ({ ...edge(event), says }))),
      measure,
      true,
    );
    expect(form.rows.map(({ text, keys }) => [text, keys.length])).toEqual([
      ['times out', 2],
      ['gets a majority', 1],
      ['of votes', 1],
    ]);
  });

  it('has one form for a single word', () => {
    expect(labelForms(bundle(edge('reset')), measure, true)).toHaveLength(1);
  });

  it('says where an arrow from anywhere comes from, and its event once', () => {
    const edges = ['a', 'c', 'd'].map((from) => ({ from, event: 'reset', guard: '', to: 'b' }));
    const [form] = labelForms({ kind: 'anywhere', from: '', to: 'b', edges }, measure, true);
    expect(form.rows.map(({ text, keys }) => [text, keys.length])).toEqual([
      ['from any state', 0],
      ['reset', 3],
    ]);
  });
});
