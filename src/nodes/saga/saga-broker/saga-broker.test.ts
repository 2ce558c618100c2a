/** Tests choreography through a broker, as in the lab. */
import { describe, expect, it } from 'vitest';
import { invariantStatuses } from '../../../kernel/invariants/invariant';
import { diskOf } from '../../../kernel/node/kinds';
import { counted } from '../../../kernel/testing/conservation';
import { lab } from '../../../labs/saga/lab';
import { problemsOf, runFor } from '../../../labs/testing/runs';
import { machinesOf } from '../../../run/cards/summaries';
import type { Session } from '../../../run/session';
import type { KnobValues } from '../../../scenario/model/build';
import { SAGA_PARTICIPANT } from '../kinds';

/** Orders come for ten seconds. One failed attempt is enough for a dead letter. */
function runOf(seconds: number, inputs: readonly string[], more: KnobValues = {}): Session {
  const knobs = {
    'web.ratePerSec': 0,
    'app.writeRatio': 1,
    'app.ratePerSec': 10,
    'broker.attempts': 1,
    ...more,
  };
  return runFor(lab, seconds, { knobs, inputs: [...inputs, '10s spike app 0x 600s'] });
}

const count = ({ sim }: Session, metric: string): number => counted(sim, metric);

function expectAllDone(session: Session): void {
  expect(count(session, 'orders.sagasBegun')).toBeGreaterThan(64);
  expect(count(session, 'orders.sagasDone')).toBe(count(session, 'orders.sagasBegun'));
  expect(invariantStatuses(session.sim).filter(({ brokenAtUs }) => brokenAtUs >= 0)).toEqual([]);
  expect(problemsOf(session)).toEqual([]);
}

describe('a saga broker', () => {
  it('carries all six events of each order', () => {
    const cuts = ['orders<->payments', 'payments<->inventory', 'inventory<->shipping'];
    const session = runOf(
      15,
      cuts.map((link) => `0s cut ${link}`),
    );
    expectAllDone(session);
    expect(count(session, 'broker.stored')).toBe(6 * count(session, 'orders.sagasDone'));
  });

  it.each(['crash broker', 'kill broker', 'crash payments', 'kill payments'])(
    '[SG18] loses no order and parks none, however long this lasts: %s',
    (fault) => {
      const inputs = [`1s ${fault}`, '60s heal'];
      const during = runOf(59, inputs);
      expect(count(during, 'orders.sagasDone')).toBeLessThan(5);
      expectAllDone(runOf(70, inputs));
    },
  );

  it.each([
    ['broker', 'orders'],
    ['payments', 'broker'],
  ])('bounds the retries while %s is down, whatever the backlog at %s', (down, sender) => {
    const retries = (rate: number): number => {
      const [before, after] = [30, 60].map((sec) =>
        runOf(sec, [`0s crash ${down}`], { 'app.ratePerSec': rate }),
      );
      return count(after, `${sender}.retries`) - count(before, `${sender}.retries`);
    };
    expect(retries(10)).toBeGreaterThan(0);
    expect(retries(40)).toBeLessThan(1.1 * retries(10));
  });

  it('[SG18] dead-letters an event that its subscriber fails to process, until a person retries it', () => {
    const inputs = ['1s..3s set payments.failureRatio 1', '20s do broker retry'];
    // A failure event would cancel the order instead.
    const knobs = { 'broker.failureEvents': false };
    const before = runOf(19, inputs, knobs);
    expect(count(before, 'broker.parked')).toBeGreaterThan(10);
    expect(diskOf(before.sim.node('orders'), SAGA_PARTICIPANT)?.books.held.size).toBe(
      count(before, 'broker.parked'),
    );
    expectAllDone(runOf(25, inputs, knobs));
  });

  it.each([
    ['', []],
    [', but not one whose acknowledgement was lost', ['1s..8s loss payments->broker 50%']],
  ])('[SG19] compensates a step that keeps failing%s', (_, loss) => {
    const inputs = ['1s..8s set payments.failureRatio 0.5', ...loss];
    const session = runOf(40, inputs);
    expect(count(session, 'orders.sagasCompensated')).toBeGreaterThan(10);
    expect(diskOf(session.sim.node('orders'), SAGA_PARTICIPANT)?.books.held.size).toBe(0);
    expect(invariantStatuses(session.sim).filter(({ brokenAtUs }) => brokenAtUs >= 0)).toEqual([]);
  });
});

describe('the state machines of an order', () => {
  it.each([
    [0, ['unknown pending done', 'unknown pending done', 'unknown pending done', 'unknown done']],
    [1, [...Array<string>(3).fill('unknown pending compensated'), 'unknown rejected']],
  ])('have the path of each service, with a rejection rate of %d at shipping', (rate, paths) => {
    const { sim } = runOf(5, [], { 'shipping.refusalRatio': rate });
    const machines = ['orders', 'payments', 'inventory', 'shipping'].flatMap((id) =>
      machinesOf(sim, sim.node(id), ['order 3']),
    );
    expect(machines.map(({ operation }) => operation?.name)).toEqual(Array(4).fill('order 3'));
    expect(
      machines.map(({ mode, operation }) =>
        [...(operation?.history ?? []).map(({ from }) => from), mode].join(' '),
      ),
    ).toEqual(paths);
  });
});
