/**
 * `npm run test:long`: the random schedules of the protocols, twenty times as many as in CI, the hit ratios
 * of large caches, requests that wait for many busy servers, every lab with random knobs and faults, random scenarios,
 * what the line says of every fault and of pairs, every experiment without its cause and with five seeds,
 * the references of the challenges with 100 seeds, the solutions of the exercises and the planted bugs with 1,000,
 * all mutants of these solutions, the recovery of every system, the memory that hours of simulated time take, the package made from a git address,
 * the workflow for GitHub Pages in a clone, and every lab in Firefox and WebKit.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { prepare } from './prepare.mjs';

prepare();
const { root } = await import('./build.mjs');

/** @param {string[]} words test files, and a filter for their tests */
function run(...words) {
  const vitest = join(root, 'node_modules', 'vitest', 'vitest.mjs');
  const env = { ...process.env, FAULTLINE_LONG: '1' };
  const { status } = spawnSync(process.execPath, [vitest, 'run', ...words], {
    cwd: root,
    stdio: 'inherit',
    env,
  });
  if (status !== 0) process.exitCode = status ?? 1;
}

run(
  'src/nodes/raft/raft-server/safety.test.ts',
  'src/labs/zab/safety.test.ts',
  'src/labs/paxos/safety.test.ts',
  'src/labs/pbft/safety.test.ts',
  'src/patterns/paxos/states.test.ts',
  'src/labs/gossip/safety.test.ts',
  'src/labs/quorum-store/schedules.test.ts',
  'src/labs/partitioned-log/safety.test.ts',
  'src/patterns/cache/hit-ratios.test.ts',
  'src/nodes/tail-latency/fan-out/truths.test.ts',
  'src/nodes/serving/queueing.test.ts',
  'src/nodes/serving/losses.test.ts',
  'src/nodes/scaling/session-server/truths.test.ts',
  'src/nodes/quorum/quorum-node/truths.test.ts',
  'src/patterns/consistent-hashing/truths.test.ts',
  'src/labs/load-balancing/theory.test.ts',
  'src/labs/random-scenarios.test.ts',
  'src/builder/random.test.ts',
  'src/builder/laws.test.ts',
  'src/builder/idle-settings.test.ts',
  'src/run/narration/laws.test.ts',
  'src/builder/standby.test.ts',
  'src/labs/real-programs.test.ts',
  'src/cli/examples.test.ts',
  'src/builder/mermaid/laws.test.ts',
);
run('src/labs', '--testNamePattern', 'used at random');
run('src/labs/gossip/lab.test.ts', '--testNamePattern', 'shows or is explained');
run('src/labs/told.test.ts', 'src/labs/told-pairs.test.ts');
run('src/labs', '--testNamePattern', 'the causes of its experiments');
run('src/labs/gauges.test.ts');
run('src/run/resilience', 'src/run/guessing');
run('steps.test', 'votes.test', 'src/labs/meddling-law.test.ts', 'src/labs/beats.test.ts');
run('src/labs/recovery-law.test.ts');
run('src/challenges/twenty.test.ts', 'src/challenges/search.test.ts');
run('src/exercises/course.test.ts', 'src/exercises/planted.test.ts');
run('src/exercises/others.test.ts', 'src/exercises/mutants.test.ts');
// By themselves: what other tests leave behind would count too.
run('src/worker/memory.test.ts', 'src/cli/memory.test.ts');
run('src/cli/package.test.ts', 'src/build/hosting.test.ts');

const { browserTests, build, close } = await import('./checks.mjs');
const { ensureEngines } = await import('./engines.mjs');
const unitStatus = process.exitCode;
await Promise.all([build(), ensureEngines()]);
await browserTests(['engines/labs.spec.ts'], { FAULTLINE_LONG: '1' });
close();
process.exitCode ||= unitStatus;
