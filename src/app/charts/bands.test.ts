import { describe, expect, it } from 'vitest';
import type { Clip } from '../../protocol/messages';
import { inputWords } from '../../scenario/words';
import { bandsFor, titledClips } from './bands';

const S = 1_000_000;

function clip(id: string, fromSec: number, toSec: number | null, action = 'crash', target = 's2'): Clip {
  const untilUs = toSec === null ? null : toSec * S;
  const input = { id, atUs: fromSec * S, untilUs, action, target, args: [], muted: false };
  return { input, words: inputWords(input), lasts: true, endsAtUs: untilUs, closedEarly: false };
}

describe('fault bands', () => {
  it('call an action by its title, where the node has one', () => {
    const one = clip('a', 1, 1, 'do');
    const action = { ...one, input: { ...one.input, args: ['forceTimeout'] } };
    const actions = [{ name: 'forceTimeout', title: 'Start an election', help: '' }];
    const titled = titledClips([action, clip('b', 2, 3)], {
      nodes: [{ id: 's2', group: '', kind: '', actions }],
      params: {},
    });
    expect(titled.map(({ words }) => words)).toEqual(['s2: Start an election', 's2 crash']);
    expect(
      titledClips([action], { nodes: [{ id: 's1', group: '', kind: '', actions }], params: {} }),
    ).toEqual([action]);
  });
});

it('a changed setting has its title, and its value as the control shows it', () => {
  const one = clip('a', 1, null, 'set', 'servers.probes');
  const probes = { type: 'switch', title: 'Health checks', help: '', default: true } as const;
  const titles = {
    nodes: [{ id: 's1', group: 'servers', kind: 'service', actions: [] }],
    params: { service: { probes } },
  };
  expect(titledClips([{ ...one, input: { ...one.input, args: [false] } }], titles)[0].words).toBe(
    'servers: Health checks → off',
  );
});

it('a restart gets no band: it is the end of another one', () => {
  const crash = { ...clip('a', 5, 8), closedEarly: true };
  const restart = clip('b', 8, 8, 'restart');
  const knob = clip('c', 8, null, 'set', 's2.workers');
  expect(bandsFor([crash, restart, knob])).toEqual([crash, knob]);
  expect(bandsFor([restart])).toEqual([restart]);
});
