// @quick
import { describe, expect, it } from 'vitest';
import type { Input } from '../shared/input';
import type { Message } from '../network/message';
import type { Scaling } from './scaling';
import { counted } from '../testing/conservation';
import { at, during, mesh, MS, nodeIn, plannedKind, tinyKind, tinyRun } from '../testing/tiny';

/** `x` calls the group at 990 ms and at 1100 ms, over links of 400 ms. A request takes `workMs`. */
function run(inputs: Input[], hooks: Partial<Scaling<unknown, unknown>> = {}, workMs = 500) {
  const seen: string[] = [];
  const kind = tinyKind({
    scaling: { noun: 'server', ...hooks },
    onMessage: (ctx, _state, message) => void ctx.work('serve', workMs * MS, message),
    onWork: (ctx, _state, { data }) => {
      ctx.reply(data as Message, 'completed');
    },
  });
  const x = plannedKind(
    [990, 1100].map((ms) => [ms, (ctx) => void ctx.call('g', 'read', null, { by: 1 })] as const),
    { onMembers: (ctx) => void seen.push(`${ctx.nowUs / MS} ${ctx.members('g').join('')}`) },
  );
  const member = { kind, group: 'g' };
  const nodes = { a: member, b: member, c: { ...member, present: false }, x };
  const { sim, refusals } = tinyRun({ nodes, links: mesh(Object.keys(nodes), { latencyMs: 400 }) }, inputs);
  const isPresentAt = (ms: number, id: string): boolean => {
    sim.advance(ms * MS);
    return nodeIn(sim, id).present;
  };
  return { sim, refusals, seen, isPresentAt };
}

describe('scaling a group', () => {
  it('[K-G5] admit is called until it succeeds', () => {
    let calls = 0;
    const { sim, seen, isPresentAt } = run([at(10, 'add', 'c')], { admit: () => ++calls === 3 });
    expect(isPresentAt(509, 'c')).toBe(true);
    expect([calls, nodeIn(sim, 'c').scaling]).toEqual([2, 'admitting']);
    sim.advance(5000 * MS);
    expect([calls, nodeIn(sim, 'c').scaling, seen]).toEqual([3, null, ['10 abc']]);
  });

  it('[K-G6] a node gets no new request, and serves the one that is on its way before it leaves', () => {
    const { sim, seen, isPresentAt } = run([at(1000, 'remove', 'b')]);
    expect([isPresentAt(1999, 'b'), isPresentAt(2000, 'b')]).toEqual([true, false]);
    expect(seen[0]).toBe('1000 a');
    sim.advance(3000 * MS);
    expect(['a', 'b'].map((id) => counted(sim, `${id}.requests.completed`))).toEqual([1, 1]);
  });

  it('[K-G6] a node is a member until it is released, and a hung request holds it for 30 s', () => {
    const release = (_ctx: unknown, _state: unknown, waitedUs: number) => waitedUs >= 500 * MS;
    const { seen, isPresentAt } = run([at(1000, 'remove', 'b')], { release }, 100_000);
    expect([isPresentAt(31_499, 'b'), isPresentAt(31_500, 'b')]).toEqual([true, false]);
    expect(seen[0]).toBe('1500 a');
  });

  it.each(['crash', 'pause'] as const)('[K-G7] a removal goes on after a %s', (fault) => {
    const { isPresentAt } = run([at(100, 'remove', 'b'), during(200, 5000, fault, 'b')]);
    expect([isPresentAt(4999, 'b'), isPresentAt(5000, 'b')]).toEqual([true, false]);
  });

  it('[K-G7] a node that restarts while it drains is released again', () => {
    let calls = 0;
    const inputs = [at(1000, 'remove', 'b'), during(1300, 1350, 'crash', 'b')];
    const { isPresentAt } = run(inputs, { release: () => ++calls > 0 });
    expect([isPresentAt(1349, 'b'), calls]).toEqual([true, 1]);
    expect([isPresentAt(1350, 'b'), calls]).toEqual([true, 2]);
  });

  it.each(['crash', 'pause'] as const)('[K-G6] a peer is not in service during a %s', (fault) => {
    const { refusals, isPresentAt } = run([during(1, 500, fault, 'a'), at(2, 'remove', 'b')]);
    expect([isPresentAt(900, 'b'), refusals]).toEqual([true, ['b is the last one in service.']]);
  });

  it('[K-G5] [K-G6] says why it does nothing', () => {
    const { sim, refusals } = run([
      at(1, 'add', 'a'),
      at(2, 'remove', 'c'),
      at(3, 'remove', 'x'),
      during(4, 6, 'crash', 'a'),
      at(5, 'remove', 'a'),
      at(7, 'remove', 'b'),
      at(8, 'remove', 'b'),
      at(9, 'remove', 'a'),
    ]);
    sim.advance(10 * MS);
    expect(refusals).toEqual([
      'a is present already.',
      'c is not present.',
      'x has no procedure for remove: use leave.',
      'a is down.',
      'b is still being removed.',
      'a is the last one in service.',
    ]);
  });
});
