// @quick
import { expect, it } from 'vitest';
import type { Context } from './contract';
import { defineNode } from './define-node';
import { int } from '../shared/params';
import { at, during, nodeIn, tinyRun } from '../testing/tiny';
import type { Trait } from './trait';

type Diary = { durable: string[] };

const size = (usual: number) => int({ title: 'Size', help: '', unit: '', min: 0, max: 9, default: usual });
const writes =
  (text: string) =>
  (_ctx: Context, { durable }: Diary) =>
    durable.push(text);
const diarist = {
  kind: 'diarist',
  title: 'Diarist',
  disk: (): string[] => [],
  state: (_ctx: Context, durable: string[]): Diary => ({ durable }),
} as const;

it('traits start and hear of parameters before their kind, and the disk is made once', () => {
  const kind = defineNode({
    ...diarist,
    traits: [{ params: { size: size(1) }, onStart: writes('trait'), onParams: writes('trait hears') }],
    onStart: (_ctx, { durable }, isRestart) => durable.push(isRestart ? 'again' : 'first'),
    onParams: writes('kind hears'),
  });
  const { sim } = tinyRun({ nodes: { a: kind } }, [at(1, 'set', 'a.size', 2), during(2, 3, 'crash', 'a')], 4);
  expect(nodeIn(sim, 'a').state).toEqual({
    durable: ['trait', 'first', 'trait hears', 'kind hears', 'trait', 'again'],
  });
});

it('a trait gets the ends of its own calls and the kind all others; a request that nobody takes fails', () => {
  const caller = defineNode({
    ...diarist,
    traits: [{ outcomes: { mine: writes('trait') } }],
    onStart: (ctx) => ['mine', 'constructor'].map((data) => ctx.call('b', 'toString', null, { data })),
    onOutcome: (_ctx, { durable }, { status }) => durable.push(status),
  });
  const callee = defineNode({ ...diarist, traits: [{ messages: { other: writes('taken') } }] });
  expect(nodeIn(tinyRun({ nodes: { b: callee, a: caller } }, [], 1).sim, 'a').state).toEqual({
    durable: ['trait', 'failed'],
  });
});

it('a kind that lists a parameter of a trait gives it its default and its place', () => {
  const traits = [{ params: { a: size(1), b: size(1) } }];
  const { params } = defineNode({
    ...diarist,
    traits,
    params: { c: size(2), a: size(2) },
    state: (_ctx: unknown, durable: string[]): Diary => ({ durable }),
  });
  expect(Object.entries(params).map(([name, spec]) => [name, spec.default])).toEqual([
    ['b', 1],
    ['c', 2],
    ['a', 2],
  ]);
});

it('a timer with two handlers, or with none, is an error that names it', () => {
  const ticking: Trait<Context, Diary> = { timers: { tick: writes('tick') } };
  expect(() => defineNode({ ...diarist, traits: [ticking, ticking] })).toThrow('declares "tick" twice');
  const kind = defineNode({ ...diarist, traits: [ticking], onStart: (ctx) => ctx.setTimer('tock', 1) });
  expect(() => tinyRun({ nodes: { a: kind } }, [], 1)).toThrow(
    'no handler for "tock": add one to its timers.',
  );
});
