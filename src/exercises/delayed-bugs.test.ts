import { describe, expect, it } from 'vitest';
import { runnerFor } from './testing/checks';
import { FREES_CLAIM, STORES_LOG } from './testing/delayed-bugs';
import { js } from './testing/solutions';
import type { Failure } from './shared/types';

const RETRY_SEEDS = [17, 37, 57, 77, 97];
const OVERWRITE_SEEDS = [9, 19, 29, 39, 49, 59, 69, 79, 89, 99];

/** The first failure in these seeds. Its inputs alone, which a link holds, must give the same failure and hash. */
async function replayedFailure(
  exercise: string,
  source: string,
  seeds: readonly number[],
): Promise<Failure | null> {
  const run = await runnerFor(exercise, js(source));
  let failure: Failure | null = null;
  for (const seed of seeds) failure ??= run({ seed }).failure;
  if (failure) expect(run({ seed: failure.seed, inputs: failure.inputs }).failure).toEqual(failure);
  return failure;
}

describe('a payment that frees its claim after the bank timed out', { timeout: 120_000 }, () => {
  // The call times out after 1 s, and the claim holds for `sec` more. So the charges are further apart than both.
  it.each([
    ['with a timer', 10],
    ['when a retry finds it expired', 60],
    ['when a retry reaches the same node', 1_800],
    ['in a periodic sweep', 21_600],
  ] as const)('%s, after %i s, charges twice', async (how, sec) => {
    const failure = await replayedFailure('payment', FREES_CLAIM[how](1_000 * sec), RETRY_SEEDS);
    const [, first, second] =
      /twice: n\d called at ([\d.]+) s, and n\d called at ([\d.]+) s/.exec(failure?.says ?? '') ?? [];
    expect(Number(second) - Number(first)).toBeGreaterThan(1 + sec);
    expect(failure?.cause?.says).toMatch(/changed key \d+ at lin-kv in line \d+: "running" →/);
  });
});

describe.each(Object.entries(STORES_LOG))(
  'a Raft that stores its log %s',
  { timeout: 300_000 },
  (how, raft) => {
    // The restarted node's log ends in the old term again, so it votes for a node that lacks a committed entry.
    // That vote is right for the log that it has, so the cause must not blame it.
    it(`fails if it cuts the log only in memory${how.includes('length') ? '' : ' @slow'}`, async () => {
      const failure = await replayedFailure('raft', raft(false), OVERWRITE_SEEDS);
      expect(failure?.cause?.says).toContain('crashed at');
      expect(failure?.cause?.says).not.toContain('voted for');
    });

    it('passes if it cuts the stored log too @slow', async () => {
      expect(await replayedFailure('raft', raft(true), OVERWRITE_SEEDS)).toBeNull();
    });
  },
);
