import { describe, expect, it } from 'vitest';
import { loadDetails } from '../../nodes/details';
import type { Slots } from '../../nodes/display/details/slots';
import { viewOfDetails } from '../../run/cards/details';
import { viewOfSummary } from '../../run/cards/summaries';
import { runViewOf } from '../../run/metrics/view';
import type { Session } from '../../run/session';
import type { KnobValues } from '../../scenario/model/build';
import { openLab } from '../testing/open-lab';
import { playVariant } from '../testing/variants';
import { lesson } from './lesson';
import { SPIKE } from './situations';

const { lab } = await openLab('scaling');
await loadDetails(lab.scenario.nodes.map(({ kind }) => kind));

function drawn(session: Session, id: string, shows: string[] = []): Slots {
  const { cards } = viewOfDetails(session, { cards: [{ id, shows }], names: {} });
  return cards[id]?.widgets.find((one) => one.is === 'slots') ?? expect.fail();
}

it.each<{ id: string; knobs: KnobValues; small: number; big: number }>([
  { id: 'horizontal-stateful', knobs: {}, small: 40, big: 0 },
  { id: 'vertical', knobs: {}, small: 0, big: 40 },
  { id: 'horizontal-stateful', knobs: { 'clients.mirrors': true }, small: 40, big: 40 },
])('the bill of $id with $knobs has only the machines that get traffic', ({ id, knobs, small, big }) => {
  const { session } = playVariant(lab, lesson, id, { knobs, fault: { inputs: [] }, figure: { toSec: 1 } });
  const run = runViewOf(session);
  expect([run.mean('bill.firstCost'), run.mean('bill.secondCost')]).toEqual([small, big]);
  const bill = session.sim.world.nodes.find((node) => node.id === 'bill') ?? expect.fail();
  expect(viewOfSummary(session.sim, bill, session.playheadUs).headline.value).toBe(String(small + big));
});

it('the autoscaler shrinks a quiet fleet to two servers, and the bill with it', () => {
  const { value } = playVariant(lab, lesson, 'autoscaling', {
    knobs: { 'clients.ratePerSec': 1 },
    fault: { inputs: [] },
    figure: { metric: 'bill.firstCost', stat: 'last', toSec: 20 },
  });
  expect(value).toBe(2 * 10);
});

describe.each([1, 2, 3])('the ways to scale with seed %i', (seed) => {
  const measure = (id: string, inputs: readonly string[], figure = {}): number =>
    playVariant(lab, lesson, id, { seed, fault: { inputs }, figure }).value;

  it.each(['0s join s5', '0s crash s2'])('log users out after %s only with stateful servers', (input) => {
    const logouts = { metric: 'clients.sessionsLost' };
    expect(measure('horizontal-stateful', [input], logouts)).toBeGreaterThan(0);
    expect(measure('horizontal-stateless', [input], logouts)).toBe(0);
  });

  it('stop with the store, if they use it', () => {
    const answers = { metric: 'clients.answers', fromSec: 3 };
    expect(measure('horizontal-stateless', ['0s crash sessions'], answers)).toBe(0);
    expect(measure('horizontal-stateful', ['0s crash sessions'], answers)).toBeGreaterThan(0);
  });

  it('absorb a spike with a faster machine, or late with an autoscaler', () => {
    const late = { fromSec: 10, toSec: 20 };
    expect(measure('vertical', [SPIKE], late)).toBeGreaterThan(0);
    expect(measure('vertical', [SPIKE, '0s set big.speed 8'], late)).toBe(0);
    const latency = { metric: 'clients.timeMs', stat: 'mean' };
    expect(measure('autoscaling', [SPIKE], { ...latency, toSec: 6 })).toBeGreaterThan(
      1.2 * measure('autoscaling', [SPIKE], { ...latency, ...late }),
    );
    expect(measure('autoscaling', [SPIKE], late)).toBeLessThan(
      measure('horizontal-stateless', [SPIKE], late) / 2,
    );
  });
});

describe('the diagram', () => {
  it.each([2, 4])('gives the capacity that a saturated machine of speed %i delivers', (speed) => {
    const { session, value } = playVariant(lab, lesson, 'vertical', {
      knobs: { 'big.speed': speed, 'big.serviceShape': 'constant' },
      figure: { metric: 'big.requests.completed', fromSec: 4, toSec: 8 },
    });
    expect(drawn(session, 'big', ['size']).slots[Math.log2(speed)].note?.[0]).toBe(
      `capacity ~${Math.round(value / 4)}`,
    );
  });

  it('shows as starting the servers that run one boot time later', () => {
    const serversAt = (toSec: number, states: readonly string[]): string[] =>
      drawn(playVariant(lab, lesson, 'autoscaling', { figure: { toSec } }).session, 'servers', [
        'autoscaler:fleet',
      ]).slots.flatMap(({ title, state }) => (states.includes(state) ? title : []));
    expect(serversAt(4, ['loading'])).not.toEqual([]);
    expect(serversAt(4, ['held', 'loading'])).toEqual(serversAt(7, ['held']));
  });
});

it('a stateless server shows its queue and its rejections while it is overloaded', () => {
  const titleAfter = (inputs: string[]): string => {
    const step = { fault: { inputs }, figure: { toSec: 4 } };
    return drawn(playVariant(lab, lesson, 'horizontal-stateless', step).session, 's1').slots[0].title;
  };
  expect(titleAfter([])).toBe('asks the session store');
  expect(titleAfter(['0s spike clients 10x'])).toMatch(/^[1-9]\d* queued, [1-9]\d* rejected\/s$/);
});
