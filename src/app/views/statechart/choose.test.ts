import { describe, expect, it } from 'vitest';
import type { Mark } from '../../../protocol/messages';
import { breakerChart } from '../../../patterns/circuit-breaker/index';
import { healthChart } from '../../../patterns/health/index';
import { activeMachine, chooseMachine, machineNameOf, type MachineOfNode } from './choose';

const found = (node: string, id: string, title: string, chart = breakerChart): MachineOfNode => ({
  node,
  machine: { id, title, chart, mode: chart.initial, sinceUs: 0, last: null },
});

const all = [
  found('caller', 'downstream/circuit-breaker', 'Circuit breaker'),
  found('lb', 's1', 'Health of s1', healthChart),
  found('lb', 's2', 'Health of s2', healthChart),
  found('lb', 's1/circuit-breaker', 'Circuit breaker'),
  found('lb', 's2/circuit-breaker', 'Circuit breaker'),
];

describe('the machine shown', () => {
  it('is the one chosen, else the first of the selected node, else the first', () => {
    expect(chooseMachine(all, { node: 'lb', machine: 's2' }, 'caller')).toBe(all[2]);
    expect(chooseMachine(all, null, 'lb')).toBe(all[1]);
    expect(chooseMachine(all, null, 'clients')).toBe(all[0]);
    expect(chooseMachine(all, { node: 'gone', machine: 'x' }, null)).toBe(all[0]);
    expect(chooseMachine([], null, 'lb')).toBeUndefined();
  });

  it('is one about the selected node when that has none of its own', () => {
    expect(chooseMachine(all, null, 's2')).toBe(all[2]);
    const breakers = all.slice(3);
    expect(chooseMachine(breakers, null, 's2')).toBe(all[4]);
  });

  it('is the one that has changed last while nothing is chosen', () => {
    const mark = (event: number, node: string, machine: string): Mark => {
      const change = { atUs: 0, from: 'healthy', to: 'unhealthy', event: '', guard: '', refused: [] };
      return { atUs: 0, event, kind: 'mode', node, text: '', moved: { machine, change } };
    };
    const marks = [mark(3, 'lb', 's1'), mark(5, 'lb', 's2'), { ...mark(6, 'lb', ''), moved: undefined }];
    expect([0, 1, 3].map((count) => activeMachine(all, marks, count))).toEqual([undefined, all[1], all[2]]);
  });

  it('has a name that tells it from the others of its node', () => {
    expect(all.map((one) => machineNameOf(one, all))).toEqual([
      'caller: circuit breaker',
      'lb: health of s1',
      'lb: health of s2',
      'lb: circuit breaker for s1',
      'lb: circuit breaker for s2',
    ]);
  });
});
