/** The library of an installed package, with code that hangs or gets no verdict. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import { exercises } from '../../exercises/shared/list';
import { scenarioOf } from '../../exercises/shared/scenario';
import { js } from '../../exercises/testing/solutions';
import { STUCK, SULKS } from '../../exercises/testing/troubles';
import { KEPT_BUSY } from '../../nodes/own-code/shared/watchdog';

export async function tryTroublesIn(cwd: string): Promise<void> {
  const errorOf = async (name: string, ...given: unknown[]): Promise<string> => {
    const script = `import { ${name} } from 'faultline';
      try { await ${name}(...${JSON.stringify(given)}); } catch (error) { console.log(String(error)); }`;
    const words = ['--input-type=module', '-e', script];
    return (await promisify(execFile)(process.execPath, words, { cwd, timeout: 120_000 })).stdout.trim();
  };
  const scenario = scenarioOf(exercises[0], js(STUCK));
  const [unsure, stuck, ...others] = await Promise.all([
    errorOf('simulate', { exercise: 'echo', code: SULKS, workers: 1 }),
    errorOf('simulate', { exercise: 'echo', code: STUCK }),
    errorOf('run', scenario),
    errorOf('sweep', scenario, { workers: 1 }),
    errorOf('search', scenario, {
      workers: 1,
      outcome: 'invariant:own-verdict',
      promises: ['own-verdict'],
    }),
  ]);
  expect(unsure).toMatch(/^CheckFailed: Inconclusive[^]*#\/code\/echo\/m\//);
  expect(stuck).toContain(`CheckFailed: ${KEPT_BUSY}`);
  for (const text of others) expect(text).toBe(`UsageError: ${KEPT_BUSY}`);
}
