/** Crashes a node just after it has replaced stored state, to see whether its restart brings the old state back. */
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import { BRIEF_CRASH_MS } from '../../run/search/move-generator';
import { STEP_US, type ExtendedRun } from './extended-run';

const CRASHES = 3;
/** Nearly all messages in flight arrive within this time. */
const DELIVERY_US = 50 * US_PER_MS;
/** Fewer than the entries that they replace, so that a log gets shorter. */
const REPLACING_WRITES = 2;
/** An election may outlast the timeout of one cue. */
const ELECTION_WAITS = 3;

export function crashAfterOverwrite(run: ExtendedRun, turn: number): void {
  const { exercise, aim } = run.plan;
  if (exercise.isByMajority && aim.actions.includes('partition')) crashBetweenMajorities(run, turn);
  else crashWriters(run);
  run.send('requests');
}

function crashWriters(run: ExtendedRun): void {
  run.send('requests');
  for (let crash = 0; crash < CRASHES; crash++) {
    const node = run.waitFor('overwrite');
    if (!node) return;
    run.begin('crash', node, BRIEF_CRASH_MS * US_PER_MS);
    run.wait(run.random.ms(100, 300) * US_PER_MS);
  }
}

/**
 * Replicas repair what one of them forgets, unless it is the only member that two majorities share. So a minority
 * collects writes that cannot commit. One of its nodes joins a bare majority, replaces those writes, and crashes. Then
 * it forms a majority with the nodes that have missed the replacement.
 */
function crashBetweenMajorities(run: ExtendedRun, turn: number): void {
  const { nodes } = run.plan.aim;
  const half = nodes.length >> 1;
  const allBut = (some: readonly string[]): string[] => nodes.filter((id) => !some.includes(id));
  const cutOff = (side: readonly string[]): string =>
    run.disturb('partition', `${side.join()} | ${allBut(side).join()}`);
  const leaderFirst = (ids: readonly string[]): string[] =>
    ids.toSorted((a, b) => Number(b === run.leader) - Number(a === run.leader));
  // A burst goes to the first node, so that must be part of the first majority.
  const [receiver, ...others] = nodes;
  const stale = leaderFirst([...run.random.shuffled(others), receiver]).slice(0, half);
  const shared = stale.includes(receiver) ? receiver : stale[half - 1];

  // Nodes that are down cannot queue these requests for the next leader.
  const down = allBut(stale).map((node) => run.begin('crash', node));
  run.send('requests');
  run.waitForRequests();
  const staleCut = cutOff(stale);
  run.end(down);
  waitForElection(run);

  const ahead = leaderFirst(allBut(stale)).slice(0, half);
  const behindCut = cutOff([...ahead, shared]);
  run.end([staleCut], shared === receiver ? 3 * DELIVERY_US : DELIVERY_US);
  run.send('burst', REPLACING_WRITES);
  // A write that was acknowledged must survive, so the receiver gets the time to respond.
  if (shared === receiver || turn % 2 === 1) run.waitFor('confirmation');
  else run.waitFor('overwrite', shared);
  run.begin('crash', shared, STEP_US);
  run.wait(STEP_US);

  const aheadCut = cutOff(ahead);
  run.end([behindCut], 0);
  waitForElection(run);
  run.wait(STEP_US);
  run.send('requests');
  run.waitForRequests();
  run.end([aheadCut], US_PER_S);
}

function waitForElection(run: ExtendedRun): void {
  if (!run.plan.aim.hasStorms) return;
  for (let wait = 0; wait < ELECTION_WAITS; wait++) if (run.waitFor('leader')) return;
}
