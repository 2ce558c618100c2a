// @slow
/** The exercises, with their right and tempting solutions. */
import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { exercises, starterOf } from './shared/list';
import { checked, exerciseNamed, firstFailure, runnerFor } from './testing/checks';
import { js, rightSolution, temptingSolution } from './testing/solutions';
import type { ExerciseId } from './shared/titles';

/** The sentence, and behind it that of the cause. */
const TOLD: Record<ExerciseId, RegExp> = {
  echo: /^A client sent "hello 1" to n1 and got back nothing\./,
  ids: /^(n\d) gave the id "\1-1" at .* \1 had given it at .* The restart of \1 set `count` \(line 2\) from \d+ back to 0/,
  spread:
    /^Your nodes sent ([\d,]+) messages for \d+ operations by [\d.]+ s, and do not stop\. .* line \d+ sent \1 /,
  broadcast:
    /^n\d lacks the value (\d+) at the end, .* sent \1 to n\d, once\. It was lost in the partition\./,
  thrift:
    /^Your nodes need 2\d\.\d messages per operation\. The limit is 20\. .* 24 messages and 24 responses/,
  counter: /but the adds come to [^.]*\. At .* n\d sent “more.* because /,
  cas: /but the adds come to [^.]*\. .* It overwrote a write of n\d/,
  register: /^A client (read|found) .* under key \d.*, but .* had .* to a read when only 1 of 3 nodes/,
  election: /^Term \d+ has two leaders: .* Its disk stayed empty\. After n\d crashed .* too/,
  raft: /^A client (read|found) .* under key \d.*, but .* from its own copy in line 129\. It waited for no other node/,
  limiter: /^From .* your nodes allowed \d+ requests\. The bucket has only \d+ tokens for that time\./,
  payment: /^The bank charged order \d+ twice: /,
};

describe.each(exercises)(
  '$id',
  { timeout: isLong ? 3_600_000 : 120_000 },
  ({ id, task, lab, starter, seeds }) => {
    it('has a short task and a lab', () => {
      expect(task.split(/\s+/).length).toBeLessThanOrEqual(120);
      expect(existsSync(`src/labs/${lab}/lab.ts`)).toBe(true);
    });

    it('has a starter that runs, and does not pass', async () => {
      expect(starter).toContain('node.show(');
      expect(['answer', 'limit']).toContain((await firstFailure(id, js(starter)))?.kind);
    });

    it('passes the right solution', async () => {
      const { says } = await checked(id, rightSolution(id), { seeds: isLong ? 2 * seeds : seeds / 5 });
      expect(says).toMatch(/^No failure in [\d,]+ runs\./);
    });

    it('tells what is wrong with the tempting one, in a run that its inputs give again', async () => {
      const failure = await firstFailure(id, temptingSolution(id));
      expect([failure?.says, failure?.cause?.says].join(' ')).toMatch(TOLD[id]);
      const { seed = 0, inputs = [] } = failure ?? {};
      const run = await runnerFor(id, temptingSolution(id));
      expect(run({ seed, inputs, isBaseline: true }).failure).toEqual(failure);
    });
  },
);

it('passes a register whose nodes ask themselves by messages too', { timeout: 60_000 }, async () => {
  const { source } = rightSolution('register');
  const byMessages = source.replace('[local[body.type](body)]', '[]').replace('node.peers', 'node.ids');
  expect(byMessages).not.toMatch(/local\[|node\.peers/);
  const { verdict, figures } = await checked('register', js(byMessages), { seeds: 2 });
  expect([verdict, figures[0].value]).toEqual(['passed', 8]);
});

it('goes on with the earlier draft, and adds the store for Raft', async () => {
  const [broadcast, raft] = ['broadcast', 'raft'].map(exerciseNamed);
  expect(starterOf(broadcast, '// mine')).toBe('// mine');
  expect(starterOf(broadcast, exerciseNamed('spread').starter)).toBe(broadcast.starter);
  const failure = await firstFailure('raft', js(starterOf(raft, rightSolution('election').source)));
  expect(failure?.says).toMatch(/says that entry 1 is/);
});
