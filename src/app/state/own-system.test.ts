import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LIMITS } from '../../scenario/formats/scenarios/schema';
import { emptyScenario, type Scenario } from '../../scenario/system/types';
import {
  changeScenario,
  createSystem,
  deleteSystem,
  importSystem,
  keepSystem,
  openSystem,
  rearrange,
  useOwnSystem,
} from './own-system';
import { useLab } from './run/store';
import { savedSystems, saveSystem } from './storage/systems';
import { installStorage } from './testing/fake-storage';

function shop(workers: number, title = 'Web shop'): Scenario {
  return {
    ...emptyScenario(title),
    nodes: [{ id: 'api', kind: 'service', at: [0, 0], params: { workers } }],
  };
}

const titles = (): string[] => savedSystems().map(({ scenario }) => scenario.title);
const lastNotice = (): string | undefined => useLab.getState().notices.at(-1)?.text;

function editInOtherTab(scenario: Scenario): void {
  saveSystem({ ...useOwnSystem.getState().system, scenario });
}

beforeEach(() => {
  installStorage();
  vi.stubGlobal('location', { hash: '#/build' });
});

afterEach(() => {
  vi.unstubAllGlobals();
});

it('saves the system of a file, but not another one with its title', () => {
  importSystem(shop(1), {});
  importSystem(shop(2), {});
  expect(savedSystems().map(({ scenario }) => scenario.nodes[0].params)).toEqual([{ workers: 1 }]);
  expect(useOwnSystem.getState().system.scenario).toEqual(shop(2));
});

it('stores nothing while systems are only opened, or their cards moved in a run', async () => {
  const look = fc.record({
    workers: fc.integer({ min: 1, max: 3 }),
    back: fc.constantFrom(undefined, '/challenges/1'),
  });
  await fc.assert(
    fc.property(fc.array(look), (looks) => {
      const stored = installStorage();
      createSystem(shop(1));
      const before = new Map(stored);
      for (const { workers, back } of looks) {
        openSystem(shop(workers), { from: { back } });
        if (workers > 1) rearrange(shop(workers));
        if (back) keepSystem();
      }
      expect(stored).toEqual(before);
    }),
  );
});

it('saves an old design at its first edit, under a title of its own', () => {
  createSystem(shop(2));
  openSystem(shop(1));
  changeScenario(shop(3));
  expect(titles().sort()).toEqual(['Web shop', 'Web shop 2']);
  expect(lastNotice()).toBe('Saved as “Web shop 2”, beside your “Web shop”.');
  changeScenario(shop(4, 'Web shop 2'));
  expect(titles()).toHaveLength(2);
});

it.each(['Web shop', 'x'.repeat(LIMITS.titleLength)])('tells the versions of several tabs apart', (title) => {
  createSystem(shop(1, title));
  const { system } = useOwnSystem.getState();
  editInOtherTab(shop(2, title));
  changeScenario(shop(3, title));
  expect(lastNotice()).toMatch(/Both versions are kept, and this one is “.* \(other tab\)”/);
  saveSystem({ ...system, scenario: shop(4, title) });
  expect(new Set(titles()).size).toBe(3);
});

it('deletes no version that this tab has not shown', () => {
  createSystem(shop(1));
  editInOtherTab(shop(2));
  expect(deleteSystem()).toBe('changed');
  expect(useOwnSystem.getState().system.scenario.nodes[0].params).toEqual({ workers: 2 });
  expect(deleteSystem()).toBeTypeOf('function');
  expect(titles()).toEqual([]);
});
