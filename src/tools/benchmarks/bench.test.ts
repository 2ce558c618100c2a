import { afterEach, expect, it, vi } from 'vitest';
import { bench } from './bench';
import { Stage, type Setting } from './places';
import * as rows from './rows';

afterEach(() => vi.restoreAllMocks());

it('reports a row that fails, closes its pages, and measures the next one', async () => {
  vi.spyOn(rows, 'pairRows').mockReturnValue([]);
  vi.spyOn(rows, 'singleRows').mockReturnValue([
    { name: 'broken', goal: '< 1 s', measure: () => Promise.reject(new Error('The button is missing.')) },
    { name: 'working', goal: '< 1 s', measure: () => Promise.resolve({ says: '0.5 s', met: true }) },
  ]);
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const error = vi.spyOn(console, 'error').mockReturnValue();
  const closePages = vi.spyOn(Stage.prototype, 'closePages');

  expect(await bench([], {} as Setting)).toBe(1);

  const output = log.mock.calls.join('\n');
  expect(output).toMatch(/^broken +failed/m);
  expect(output).toMatch(/^working +ok +0\.5 s/m);
  expect(output).toContain('1 of 2 goals met.');
  expect(error).toHaveBeenCalledExactlyOnceWith('The button is missing.');
  expect(closePages).toHaveBeenCalledOnce();
});
