import { expect, it } from 'vitest';
import type { Flash } from '../../../protocol/messages';
import { addFlashes, type LiveFlash } from './flashes';

const drop: Flash = { kind: 'drop', link: 1, along: 0.5, node: 'api' };

it('thins out a storm in one place', () => {
  const live: LiveFlash[] = [];
  for (let ms = 0; ms < 500; ms += 10) addFlashes(live, [drop, drop], ms);
  expect(live.map(({ sinceMs }) => sinceMs)).toEqual([0, 150, 300, 450]);
});

it.each<Partial<Flash>>([{ kind: 'refuse' }, { link: 2 }, { along: 0.8 }, { node: 'db' }])(
  'keeps a flash that differs by %o',
  (difference) => {
    const live: LiveFlash[] = [];
    addFlashes(live, [drop, { ...drop, ...difference }], 0);
    expect(live).toHaveLength(2);
  },
);
