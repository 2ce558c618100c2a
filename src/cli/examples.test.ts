// @slow
/** The examples with real libraries in `docs/examples`, as they are and with the change that their comments name. */
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import type { SimulateResult } from '../library/types';
import { fileOf, folder, sim, simApart } from './testing/sim';

const ROOT = join(import.meta.dirname, '..', '..');
const SEEDS = isLong ? '100' : '3';
/** Fewer faults are shrunk sooner. */
const FAULTS = isLong ? [] : ['--without=delay,loss,duplicate'];

symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');

it.each([
  ['retry.ts', 'maxAttempts: Infinity', 'maxAttempts: 3'],
  ['replica.ts', '.catch(() => null)', ''],
])('%s passes, and fails with one change', { timeout: 300_000 }, async (name, right, wrong) => {
  const path = join(ROOT, 'docs', 'examples', name);
  const passed = await sim('test', 'broadcast', path, '--seeds', SEEDS, '--workers=1');
  expect(passed).toMatchObject({
    code: 0,
    out: expect.stringContaining(`No failure in ${SEEDS} runs.`) as string,
  });

  const changed = fileOf(name, readFileSync(path, 'utf8').replace(right, wrong));
  const failed = JSON.parse(
    (await simApart('test', 'broadcast', changed, ...FAULTS, '--workers=1', '--json')).out,
  ) as SimulateResult;
  expect(failed).toMatchObject({ verdict: 'failed', says: expect.stringContaining('the value') as string });
  expect(failed.faults).not.toEqual([]);
  expect(`${failed.says} ${String(failed.cause)}`).not.toMatch(/node_modules|bundle/);
  const again = await simApart('run', failed.link ?? failed.recording ?? '', '--json');
  expect([again.err, JSON.parse(again.out)]).toMatchObject(['', { traceHash: failed.traceHash }]);
});
