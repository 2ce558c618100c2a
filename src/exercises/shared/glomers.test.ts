import { describe, expect, it } from 'vitest';
import type { Program } from '../../scenario/system/types';
import { fitted } from './fitting';
import { termsOf, withTerms, type LimitsName } from './terms';
import { checked, exerciseNamed, runnerFor } from '../testing/checks';
import { js, rightSolution } from '../testing/solutions';

const under = (program: Program, limits: LimitsName = 'glomers') => withTerms(program, { limits });

const FLOOD = js(`const seen = new Set();
let near = [];
node.on('topology', ({ topology }) => void (near = topology[node.id]));
node.on('broadcast', ({ message }) => {
  if (!seen.has(message)) for (const to of near) node.send(to, { type: 'broadcast', message });
  seen.add(message);
});
node.on('read', () => ({ messages: [...seen] }));`);

describe('the limits of Gossip Glomers', { timeout: 30_000 }, () => {
  it('travel in the code with the other terms', () => {
    const terms = { waitSec: 10, without: ['crash'], limits: 'glomers-3d' } as const;
    const program = withTerms(js('a();\n'), terms);
    expect([termsOf(program), withTerms(program, {})]).toEqual([terms, js('a();\n')]);
  });

  it('count no messages in 3b, and the verdict says so', async () => {
    expect((await checked('spread', FLOOD, { seeds: 1 })).failure?.kind).toBe('limit');
    expect((await checked('spread', under(FLOOD), { seeds: 1 })).says).toMatch(/^No failure.*Glomers 3b/);
  });

  it('are those of 3e for thrift, unless 3d is chosen', () => {
    const limitsOf = (name: LimitsName) => fitted(exerciseNamed('thrift'), under(FLOOD, name)).limits;
    expect(limitsOf('glomers')).toEqual({ messages: 20, median: 1, longest: 2 });
    expect(limitsOf('glomers-3d')).toEqual({ messages: 30, median: 0.4, longest: 0.6 });
  });

  it('send only strings to echo, and still compare them', async () => {
    const verdictOf = async (program: Program) => (await checked('echo', program, { seeds: 1 })).verdict;
    const echo = (value: string) => js(`node.on('echo', ({ echo }) => ({ echo: ${value} }))`);
    expect(await verdictOf(echo('echo.trim()'))).toBe('failed');
    expect(await verdictOf(under(echo('echo.trim()')))).toBe('passed');
    expect(await verdictOf(under(echo('echo.toUpperCase()')))).toBe('failed');
  });

  it('allow messages for ids, but no request that fails in a partition', async () => {
    const central = js(`let last = 0;
      node.on('next', () => ({ id: ++last }));
      node.on('generate', () => node.rpc('n1', { type: 'next' }));`);
    const run = await runnerFor('ids', under(central));
    const fault = { id: 'f1', atUs: 1e6, untilUs: 4e6, args: [], muted: false };
    const cut = { seed: 1, inputs: [{ ...fault, action: 'partition' as const, target: 'n1|n2,n3' }] };
    expect(run({ seed: 1, inputs: [], isBaseline: true }).failure).toBeNull();
    expect(run({ seed: 1, inputs: [{ ...fault, action: 'pause', target: 'n1' }] }).failure).toBeNull();
    expect(run(cut).failure?.says).toContain('Every request must succeed');
    expect((await runnerFor('ids', under(rightSolution('ids'))))(cut).failure).toBeNull();
  });

  it('change nothing in an exercise without a challenge, and the verdict says so', async () => {
    const { figures, says } = await checked('cas', under(rightSolution('cas')), { seeds: 1 });
    expect([figures.map(({ id }) => id), says]).toEqual([
      ['answered'],
      expect.stringContaining('no challenge for cas'),
    ]);
  });
});
