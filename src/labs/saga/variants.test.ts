import { describe, expect, it } from 'vitest';
import { choreographedOrders } from '../../nodes/saga/choreographed-orders';
import { viewOfDetails } from '../../run/cards/details';
import type { LessonRunResult } from '../../run/lesson/play';
import type { Figure } from '../../scenario/lab/lesson';
import { loadDetails } from '../../scenario/model/parts';
import { changesToVariant, variantOf } from '../../scenario/lab/variants';
import { openLab } from '../testing/open-lab';
import { knobReaderOf, playVariant } from '../testing/variants';
import { lesson } from './lesson';
import { variants } from './variants';

const { lab } = await openLab('saga');
const REJECT = lesson.break.inputs;
const STYLES = ['orchestration', 'choreography'];

function eventsIn({ session }: LessonRunResult): string[] {
  const cards = ['orders', 'payments', 'inventory', 'shipping'].map((id) => ({ id }));
  return viewOfDetails(session, { cards, names: {} })
    .arrows.toSorted((a, b) => (a.order ?? 0) - (b.order ?? 0))
    .map(({ from, to, text, fate }) => `${from} > ${to}: ${fate ?? text.split('|')[0]}`);
}

await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));

it.each(STYLES)('stays %s when the traffic stops', (id) => {
  const inputs = ['0s set web.ratePerSec 0', '0s set app.ratePerSec 0'];
  const run = playVariant(lab, lesson, id, { fault: { inputs } });
  expect(variantOf(lesson, knobReaderOf(run.session))?.id).toBe(id);
  expect(eventsIn(run).length > 0).toBe(id === 'choreography');
});

describe.each([1, 2, 3])('the styles of a saga, seed %i', (seed) => {
  const play = (id: string, inputs: readonly string[], figure: Partial<Figure> = {}): LessonRunResult =>
    playVariant(lab, lesson, id, { seed, fault: { inputs }, figure: { toSec: 8, ...figure } });

  it('leave rejected orders stuck only without compensation', () => {
    expect(play('no-compensation', REJECT).value).toBeGreaterThan(3);
    for (const id of STYLES) {
      expect(play(id, REJECT).value).toBe(0);
      expect(play(id, REJECT, { metric: '*.sagasCompensated' }).value).toBeGreaterThan(3);
      expect(play(id, [...REJECT, '0s set payments.stuckRatio 1']).value).toBeGreaterThan(3);
    }
  });

  it.each(STYLES)('never go back to an older order under %s', (id) => {
    const { session } = play(id, REJECT, { toSec: 0.1 });
    const cards = [{ id: 'web', shows: ['saga-orchestrator:buyer'] }];
    const orders = Array.from({ length: 30 }, () => {
      session.advance(session.playheadUs + 100_000);
      return Number(/Order (\d+)/.exec(JSON.stringify(viewOfDetails(session, { cards, names: {} })))?.[1]);
    });
    expect(orders[0]).toBeGreaterThan(0);
    expect(orders).toEqual(orders.toSorted((a, b) => a - b));
  });

  it('draw an undo as arrived once its service has acted, and as compensated only after the last', () => {
    const { session } = play('orchestration', REJECT, { toSec: 0.01 });
    const cards = ['orchestrator', 'payments'].map((id) => ({ id }));
    const seen = Array.from({ length: 400 }, () => {
      session.advance(session.playheadUs + 5_000);
      const view = viewOfDetails(session, { cards, names: {} });
      const [steps, money] = cards.map(({ id }) => JSON.stringify(view.cards[id]));
      const undo = view.arrows.find(({ to, text }) => to === 'payments' && text === 'undo');
      expect(undo !== undefined && undo.fate === undefined).toBe(money.includes('released'));
      return `${steps.includes('undoing')} ${steps.includes('are compensated')}`;
    });
    expect(new Set(seen)).toEqual(new Set(['false false', 'true false', 'false true']));
  });

  it('complete an order sooner with choreography', () => {
    const slow = play('orchestration', [], { metric: 'orchestrator.sagaMs', stat: 'mean' }).value;
    const fast = play('choreography', [], { metric: 'orders.sagaMs', stat: 'mean' }).value;
    expect(fast).toBeLessThan(0.7 * slow);
  });

  it('stop without the orchestrator only under orchestration', () => {
    const counts = (input: string, metric: string): boolean[] =>
      STYLES.map((id) => play(id, [input], { metric, fromSec: 1 }).value > 0);
    expect(counts('0s crash orchestrator', '*.sagasDone')).toEqual([false, true]);
  });

  it('draw the events of a rejected order after a live switch, at the same rate of orders', () => {
    const before = knobReaderOf(play('orchestration', []).session);
    const changes = changesToVariant(lesson, variants.list[2], before, before);
    for (const param of ['ratePerSec', 'writeRatio'])
      expect(changes[`app.${param}`]).toBe(before(`web.${param}`));
    const inputs = Object.entries(changes).map(([target, value]) => `0s set ${target} ${String(value)}`);
    const run = play('orchestration', [...inputs, ...REJECT], { metric: 'orders.sagasCompensated' });
    expect(eventsIn(run)).toEqual([
      'orders > payments: order opened',
      'payments > inventory: money held',
      'inventory > shipping: goods reserved',
      'shipping > inventory: delivery rejected',
      'inventory > payments: goods put back',
      'payments > orders: money released',
    ]);
    const orders = choreographedOrders(run.session.sim.world.nodes, Infinity);
    expect(orders.filter(({ mode }) => mode === 'compensated')).toHaveLength(run.value);
  });

  it('draw no event beyond a compensation that fails, and none under orchestration', () => {
    const inputs = [...REJECT, '0s set payments.stuckRatio 1'];
    expect(eventsIn(play('choreography', inputs)).at(-1)).toBe('inventory > payments: lost');
    expect(eventsIn(play('orchestration', inputs))).toEqual([]);
  });
});
