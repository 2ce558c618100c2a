import { expect, it } from 'vitest';
import type { Input } from '../../../kernel/shared/input';
import { at, during } from '../../../kernel/testing/tiny';
import { logOf, primariesIn, replicaIn, runGroup } from './testing/group';

/** db1 takes writes while it is cut off, and db2 takes over. */
function run(keepsDiverged: boolean, inputs: readonly Input[] = []) {
  const parts = { databases: 2, witness: {}, router: {}, source: { ratePerSec: 20 }, latencyMs: 5 };
  const cut = during(1000, 5000, 'partition', 'source,app,db1 | db2,witness');
  const sim = runGroup({ ...parts, replica: { keepsDiverged } }, [cut, ...inputs], 12_000);
  expect(primariesIn(sim, 2)).toEqual(['db2']);
  const [own, primary] = [logOf(sim, 'db1'), logOf(sim, 'db2')];
  return { own, primary, setAside: replicaIn(sim, 'db1').durable.setAside };
}

it('[RP17] a diverged replica keeps its writes and copies nothing', () => {
  const { own, primary } = run(true);
  expect(own.every(({ term }) => term === 1)).toBe(true);
  expect(own.length).toBeGreaterThan(primary.filter(({ term }) => term === 1).length);
  expect(run(false).own.at(-1)?.term).toBe(2);
});

it('[RP17] a rebuilt replica has the log of the primary, and its own beside it', () => {
  const { own, primary, setAside } = run(true, [at(8000, 'do', 'db1', 'rebuild')]);
  expect(own.at(-1)?.term).toBe(2);
  expect(own).toEqual(primary.slice(0, own.length));
  expect(setAside?.entries.length).toBe(run(true).own.length);
});
