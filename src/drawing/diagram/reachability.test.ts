import { describe, expect, it } from 'vitest';
import type { ActionName } from '../../kernel/shared/input';
import { unreachableNodes } from './reachability';

const NODES = ['a', 'b', 'c', 'd'].map((id) => ({ id, life: 'up' as const, paused: false, isolated: false }));

describe('out of reach', () => {
  it('are nodes that are down, paused or cut off', () => {
    const [a, b, c, d] = NODES;
    expect(
      unreachableNodes(
        [a, { ...b, life: 'down' }, { ...c, paused: true }, { ...d, isolated: true }],
        [],
        'a',
      ),
    ).toEqual(['b', 'c', 'd']);
  });

  it('depends on who asks', () => {
    const seen = (action: ActionName, target: string) =>
      ['a', 'd', null].map((from) => unreachableNodes(NODES, [{ action, target }], from));
    expect(seen('partition', 'a | b, c')).toEqual([['b', 'c'], [], ['a']]);
    expect(seen('cut', 'b->a')).toEqual([['b'], [], []]);
  });
});
