/** Tests the invariants about sagas in manipulated worlds. Each invariant must name the problem. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { AnyInvariant } from '../../../kernel/invariants/invariant';
import { nodeOf, type World } from '../../../kernel/world';
import { lab } from '../../../labs/saga/lab';
import { runFor } from '../../../labs/testing/runs';
import type { OrchestratorState } from '../saga-orchestrator/state';
import type { ParticipantState } from '../saga-participant/state';
import { perform } from '../../../patterns/saga/index';
import { invariant as moneyAndStock } from './money-and-stock';
import { invariant as noDirtyRead } from './no-dirty-read';
import { invariant as noSagaForgotten } from './no-saga-forgotten';
import { invariant as sagasEndWhole } from './sagas-end-whole';
import type { KnobValues } from '../../../scenario/model/build';
import { diskOf, orchestratorOf as orchestratorIn } from './support/saga';
import { watchTogether } from '../testing/side-by-side';
import { invariant as undoneInReverse } from './undone-in-reverse';

const PARTS = ['orders', 'payments', 'inventory', 'shipping'];

function worldAfter(seconds: number): World {
  return runFor(lab, seconds).sim.world;
}

const partOf = (world: World, id: string) => nodeOf(world, id)?.state as ParticipantState;
const orchestratorOf = (world: World) => nodeOf(world, 'orchestrator')?.state as OrchestratorState;

/** The result of an invariant for a world that it sees for the first time. */
function verdict(invariant: AnyInvariant, world: World): { held: boolean; says: string } {
  const memo = invariant.init();
  return { held: invariant.check(memo, world, -1), says: invariant.says(memo) };
}

describe('a world as it is', () => {
  it.each([moneyAndStock, noDirtyRead, noSagaForgotten, sagasEndWhole, undoneInReverse])(
    'keeps $id',
    (invariant) => {
      expect(verdict(invariant, worldAfter(8))).toMatchObject({ held: true });
    },
  );
});

describe('a world that was tampered with', () => {
  it('has less money than at the start', () => {
    const world = worldAfter(5);
    partOf(world, 'payments').durable.books.taken -= 7;
    expect(verdict(moneyAndStock, world)).toEqual({
      held: false,
      says: 'payments has 7 less than at the start.',
    });
  });

  it('has an order that no orchestrator knows', () => {
    const world = worldAfter(7.7);
    expect(orchestratorOf(world).sagas.size).toBeGreaterThan(0);
    orchestratorOf(world).sagas.clear();
    expect(verdict(noSagaForgotten, world).says).toMatch(/^Order \d+ is open, and nobody drives it\.$/);
  });

  it('has an order that no event leads on', () => {
    const world = worldAfter(7.7);
    expect([...partOf(world, 'orders').durable.books.held].length).toBeGreaterThan(0);
    for (const id of [...PARTS, 'broker']) partOf(world, id).durable.outbox.clear();
    expect(verdict(noSagaForgotten, world).held).toBe(false);
  });

  it('has an order that stays open although nothing is wrong', () => {
    const world = worldAfter(7.7);
    const memo = noSagaForgotten.init();
    expect(noSagaForgotten.check(memo, world, -1)).toBe(true);
    world.nowUs += 3_600_000_000;
    expect(noSagaForgotten.check(memo, world, nodeOf(world, 'shipping')?.index ?? -1)).toBe(false);
    expect(noSagaForgotten.says(memo)).toMatch(/^Order \d+ is open long after the last fault has ended\.$/);
  });

  it('has a saga that is done, and whose parcel nobody knows', () => {
    const world = worldAfter(5);
    const [{ id }] = orchestratorOf(world).ended.items;
    partOf(world, 'shipping').durable.books.holdings.delete(id);
    expect(verdict(sagasEndWhole, world).says).toBe(
      `Order ${id} counts as done, but is not done at shipping.`,
    );
  });

  it('has a list that does not name what is left', () => {
    const knobs = { 'shipping.refusalRatio': 0.5, 'payments.stuckRatio': 1, 'orchestrator.patience': 1 };
    const { world } = runFor(lab, 8, { knobs }).sim;
    const listed = [...orchestratorOf(world).sagas.values()].find(({ mode }) => mode === 'needsPerson');
    if (!listed) throw new Error('Nobody needs a person.');
    expect(verdict(sagasEndWhole, world).held).toBe(true);
    listed.steps[0] = 'undone';
    expect(verdict(sagasEndWhole, world).says).toBe(
      `Order ${listed.id} needs manual intervention, and the list does not name open.`,
    );
  });
});

describe('sagas that need a person', { timeout: 60_000 }, () => {
  /** The same invariant, which assumes at every event that every saga may have changed. */
  const thorough: AnyInvariant = {
    ...sagasEndWhole,
    check: (memo, world, only) => {
      const { touched, stirred } = memo as { touched: Set<number>; stirred: Set<number> };
      for (const node of world.nodes) {
        for (const id of orchestratorIn(node)?.sagas.keys() ?? []) touched.add(id);
        if (node.id === 'orders') for (const id of diskOf(node)?.books.held ?? []) stirred.add(id);
      }
      return sagasEndWhole.check(memo, world, only);
    },
  };
  /** The same invariant, which checks every open order at every event. */
  const thoroughly: AnyInvariant = {
    ...noSagaForgotten,
    check: (memo, world) => noSagaForgotten.check(memo, world, -1),
  };
  const someOf = <T>(all: readonly T[], maxLength: number): fc.Arbitrary<T[]> =>
    fc.subarray([...all], { maxLength });
  const mistakes = someOf(
    [
      ['participants.remembersUndo', false],
      ['participants.compensates', false],
      ['orchestrator.fireAndForget', true],
      ['orchestrator.memoryOnly', true],
      ['orchestrator.undoOrder', 'atOnce'],
      ['orchestrator.stepTimeoutMs', 150],
    ] as const,
    3,
  );
  const faults = someOf(
    [
      '2s..5s crash payments',
      '3s..6s loss orchestrator<->inventory 60%',
      '4s..5s crash orchestrator',
      '5s..8s duplicate orchestrator<->shipping 50%',
      '6s..9s pause inventory',
      '3s..7s crash broker',
      '1s..7s spike app 10',
      '9s do broker retry',
      '8s do orchestrator retry',
      '9s set participants.stuckRatio 0',
      '10s do orchestrator retry',
    ],
    5,
  );

  it('are judged anew when the books of somebody have changed', () => {
    const knobs = { 'shipping.refusalRatio': 0.5, 'payments.stuckRatio': 1, 'orchestrator.patience': 1 };
    const { world } = runFor(lab, 8, { knobs }).sim;
    const listed = [...orchestratorOf(world).sagas.values()].find(({ mode }) => mode === 'needsPerson');
    const [orchestrator, inventory] = ['orchestrator', 'inventory'].map(
      (id) => nodeOf(world, id)?.index ?? -1,
    );
    const memo = sagasEndWhole.init();
    const check = (node: number): boolean => sagasEndWhole.check(memo, world, node);
    expect([check(-1), check(orchestrator)]).toEqual([true, true]);
    // A copy of a command arrives late, and the participant no longer knows that the step was undone.
    const { books } = partOf(world, 'inventory').durable;
    const command = {
      saga: listed?.id ?? 0,
      does: 'reserve',
      account: 0,
      amount: 1,
      choreographed: false,
    } as const;
    perform(books, { idempotent: false, remembersUndo: true }, command, false, world.nowUs);
    expect([check(inventory), check(orchestrator)]).toEqual([true, false]);
    expect(sagasEndWhole.says(memo)).toMatch(
      /needs manual intervention, and the list does not name reserve\.$/,
    );
  });

  it('are judged when they have changed, with the same verdict as at every event @slow', async () => {
    const broken = [0, 0];
    await fc.assert(
      fc.property(fc.boolean(), mistakes, faults, fc.nat(1000), (isIdempotent, wrong, inputs, seed) => {
        const knobs = {
          'orchestrator.patience': 1,
          'participants.patience': 1,
          'participants.idempotent': isIdempotent,
          'participants.stuckRatio': 0.5,
          'participants.refusalRatio': 0.3,
          ...(Object.fromEntries(wrong) as KnobValues),
        };
        const invariants = [sagasEndWhole, noSagaForgotten, thorough, thoroughly];
        const found = watchTogether(lab.scenario, invariants, { seconds: 12, seed, knobs, inputs });
        expect(found.slice(0, 2)).toEqual(found.slice(2));
        for (const i of [0, 1]) broken[i] += Number(found[i].brokenAtEvent >= 0);
      }),
      { numRuns: 60 },
    );
    expect(broken[0]).toBeGreaterThan(5);
    expect(broken[1]).toBeGreaterThan(3);
  });
});
