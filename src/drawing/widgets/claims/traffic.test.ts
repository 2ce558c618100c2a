/** At each paused step of the labs about traffic and security, the picture shows what the narration claims. */
import { describe, expect, it } from 'vitest';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import type { Widget } from '../../../protocol/messages';
import { runViewOf } from '../../../run/metrics/view';
import { pausedStep, stepStartsOf } from '../testing/steps';

async function stepOf(id: string, index: number) {
  const [press] = stepStartsOf((await openLab(id)).lab.scenario.seed);
  const { session, details } = await pausedStep(id, index, press);
  const of = <N extends Widget['is']>(name: N, card: string) =>
    (details.cards[card]?.widgets ?? []).filter((one): one is Extract<Widget, { is: N }> => one.is === name);
  return {
    of,
    arrows: details.arrows,
    said: (from: string, to: string) =>
      details.arrows
        .filter((one) => one.from === from && one.to === to)
        .map(({ text }) => text.split('|')[0]),
    verdict: (card: string) => of('screen', card)[0].verdict?.text,
    parts: (card: string) => of('attempts', card).flatMap((one) => (one.form === 'parts' ? one.rows : [])),
    shares: (card: string) => of('attempts', card).flatMap((one) => (one.form === 'shares' ? one.rows : [])),
    count: (metric: string, afterSec = 0) => runViewOf(session).count(metric, press.atSec + afterSec),
  };
}

type Step = Awaited<ReturnType<typeof stepOf>>;

/** Which servers of a balancer are out of use, in each step. */
const unused = (card: string, steps: Step[]) =>
  steps.map(({ shares }) => shares(card).flatMap(({ name, share }) => (share === null ? name : [])));

const CLAIMS: Record<string, (broken: Step, cured: Step, price: Step) => void> = {
  retries: (broken, cured, price) => {
    expect(broken.of('seats', 'api')[0].seats[0]?.look).toBe('gone');
    expect(cured.of('seats', 'api')[0].queue.gone).toBe(0);
    expect(cured.count('clients.requests.completed', 2)).toBeGreaterThan(
      10 * broken.count('clients.requests.completed', 2),
    );
    expect(price.of('vessel', 'clients')[0].level).toBeLessThan(3);
  },
  'load-balancing': (broken, cured, price) => {
    expect(broken.shares('lb')[2].share).toBeCloseTo(0.25, 1);
    expect(cured.shares('lb')[2].share).toBeLessThan(0.15);
    expect(price.shares('lb')[1].share).toBeGreaterThan(0.3);
  },
  'cascading-failure': (broken, cured, price) => {
    const readers = ({ of }: Step) => of('seats', 'shop')[0].seats.filter((seat) => seat?.text === 'reader');
    expect([broken, cured, price].map((step) => readers(step).length)).toEqual([16, 8, 8]);
    expect(price.of('seats', 'shop')[0].note?.words[0]).toMatch(
      /^the full bulkhead rejected readers, though/,
    );
    expect(price.of('seats', 'shop')[0].seats).toContain(null);
  },
  'circuit-breaker': (broken, cured, price) => {
    expect([broken, cured].map(({ verdict }) => verdict('clients'))).toEqual([
      'Gets no page at all.',
      'Gets a page, but no offers.',
    ]);
    expect(broken.said('caller', 'clients')).toEqual(['rejected']);
    for (const { said, of } of [cured, price]) {
      expect(said('caller', 'clients')).toEqual(['fallback']);
      expect(of('vessel', 'caller')[0].state?.value).toBe('open');
    }
  },
  'tail-latency': (broken, cured) => {
    expect([broken, cured].map(({ parts }) => parts('root').some(({ hasFailed }) => hasFailed))).toEqual([
      true,
      false,
    ]);
  },
  'rate-limiting': (broken, cured, price) => {
    const reply = ({ arrows }: Step) => arrows.find(({ to }) => to === 'lb')?.text.split('|')[0];
    expect([broken, cured, price].map(reply)).toEqual(['rejected', '429 for bot', '429 for clients']);
    expect(cured.of('vessel', 'gateways')[0].level).toBeLessThan(3);
    expect(price.said('api', 'g1')).toEqual([]);
  },
  'api-design': (broken, cured, price) => {
    expect([broken, cured, price].map(({ said }) => said('api', 'shoppers'))).toEqual([
      ['200 OK'],
      ['503'],
      ['503', '503', '503'],
    ]);
    expect(price.of('screen', 'shoppers')[0].items).toHaveLength(3);
  },
  'api-gateway': (...steps) => {
    for (const [i, { of, arrows }] of steps.entries()) {
      const { gates } = of('gates', 'gateway')[0];
      expect(gates[i].name).toMatch(/^Token check/);
      expect(arrows).toMatchObject([{ to: 'auth', across: gates[i].calls?.at, isHeavy: i === 0 }]);
    }
  },
  'web-attacks': (broken, cured, price) => {
    const lit = ({ of }: Step) => of('gates', 'shop')[0].table?.rows.filter(({ state }) => state).length;
    expect([broken, cured].map(lit)).toEqual([5, 0]);
    expect([broken, cured].map(({ said }) => said('shop', 'attacker'))).toEqual([['5 orders'], ['no order']]);
    expect(price.verdict('users')).toBe('Injected script runs!');
  },
  'zero-trust': (_, cured) => {
    const [token, other] = cured.of('lease', 'auth')[0].spans;
    expect(other).toBeUndefined();
    // A token tells its end in whole seconds.
    expect(Math.abs(token.untilUs - token.fromUs - 3e6)).toBeLessThanOrEqual(1e6);
  },
  'service-mesh': (broken, cured, price) => {
    const calls = ({ parts }: Step) =>
      ['web', 'orders', 'pay'].map((id) => parts(id)[0].lanes[0].bars.length);
    expect([broken, cured, price].map(calls)).toEqual([
      [1, 1, 1],
      [1, 1, 2],
      [3, 9, 27],
    ]);
    expect([broken, cured].map(({ said }) => said('pay', 'bank'))).toEqual([
      ['call fails'],
      ['call fails', 'retry'],
    ]);
    expect([broken, cured, price].flatMap(({ said }) => said('web', 'users'))).toEqual([
      'error',
      'response',
      'error',
    ]);
  },
  'health-checks': (...steps) => {
    expect(unused('lb', steps)).toEqual([[], ['s2'], ['s1', 's2', 's3', 's4']]);
  },
  'service-discovery': (...steps) => {
    expect(unused('balancer', steps)).toEqual([[], ['s2'], ['s1', 's2', 's3']]);
  },
  scaling: (broken, cured, price) => {
    expect([broken, cured, price].map(({ verdict }) => verdict('clients'))).toEqual([
      'You were logged out.',
      'You are still logged in.',
      'The page does not load.',
    ]);
    const { items = [], ringed } = broken.of('vessel', 's5')[0];
    expect(items.find(({ id }) => id === ringed)?.look).toBe('wrong');
  },
};

describe.each(testedLabs.filter(({ id }) => id in CLAIMS))('$id', ({ id }) => {
  it('shows at each paused step what its line claims', async () => {
    CLAIMS[id](await stepOf(id, 0), await stepOf(id, 1), await stepOf(id, 2));
  }, 120_000);
});
