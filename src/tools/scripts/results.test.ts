import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { latestResults, presentTree, resultsFolder, saveResult, saveTree } from './results.mjs';

let cache = '';
beforeEach(() => {
  cache = mkdtempSync(join(tmpdir(), 'faultline-'));
  vi.stubEnv('XDG_CACHE_HOME', cache);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(cache, { recursive: true });
});

const TREE = { a: '1', b: '1' };
const reach = (changed: string[]) => changed.map((file) => `${file}.test`);
const save = (file: string, more = {}) => {
  saveResult({ suite: 'long', tree: saveTree(TREE), file, seconds: 1, failures: [], ...more });
};
const holding = (present: Record<string, string>) =>
  [...latestResults('long', present, reach).values()]
    .filter((one) => !one.isOutdated)
    .map(({ file }) => file);

it('a result holds until a changed, added or removed file reaches its test', () => {
  for (const file of ['a.test', 'b.test', 'c.test']) save(file);
  expect(holding(TREE)).toEqual(['a.test', 'b.test', 'c.test']);
  expect(holding({ a: '2', b: '1' })).toEqual(['b.test', 'c.test']);
  expect(holding({ a: '1', c: '1' })).toEqual(['a.test']);
});

it('the latest result of the same suite counts, and none of an unknown tree', () => {
  save('a.test');
  save('a.test', { failures: ['wrong'] });
  save('b.test', { suite: 'long raft' });
  save('c.test', { tree: 'deleted' });
  expect(holding(TREE)).toEqual(['a.test']);
  expect(latestResults('long', TREE, reach).get('a.test')?.failures).toEqual(['wrong']);
});

it('half a line from a killed run loses no other result', () => {
  save('a.test');
  appendFileSync(join(resultsFolder(), 'results.jsonl'), '\n{"suite":"lo');
  save('b.test');
  expect(holding(TREE)).toEqual(['a.test', 'b.test']);
});

it('the tree has source, tests, manual and settings', () => {
  const files = ['src/kernel/index.ts', 'e2e/support.ts', 'docs/README.md', 'package-lock.json'];
  expect(Object.keys(presentTree())).toEqual(expect.arrayContaining(files));
});
