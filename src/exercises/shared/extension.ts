/**
 * Extends some seeds past their usual end, for bugs that need time or volume. The stretches are as long as
 * a budget of events allows, so they depend on the code. The inputs that result reproduce the run.
 */
import type { ActionName, Input } from '../../kernel/shared/input';
import type { Simulation } from '../../kernel/simulation';
import { US_PER_MS, US_PER_S } from '../../kernel/shared/time';
import { FURTHER_REQUESTS } from '../../nodes/own-code/own-clients/extension';
import { BRIEF_CRASH_MS } from '../../run/search/move-generator';
import { ExtendedRun, STEP_US, type ExtensionPlan } from './extended-run';
import { crashAfterOverwrite } from './overwrite-crashes';

const MINUTE_US = 60 * US_PER_S;
/** Longer than a key that expires after a day, and than a lease of an hour. */
const QUIET_US = 25 * 60 * MINUTE_US;
const OUTAGE_US = 65 * MINUTE_US;
const RETRY_GAPS_US = [20 * US_PER_S, 10 * MINUTE_US, QUIET_US];
const LATE_RESPONSE_US = 2_200 * US_PER_MS;
/** What shrinking tries in their place. */
export const SHORTER_STRETCHES_US = [5, 15, 35, 65, 130, 330, 660, 2_000, 3_900].map((sec) => sec * US_PER_S);

/** The events that timers and retries may take in a stretch. */
const BUDGET = { quiet: 8_000, outage: 3_000, gap: 600 };
const FEW_REQUESTS = 8;

const isLongSeed = (seed: number): boolean => seed % 10 === 5 || seed % 50 === 10;
const isRetrySeed = (seed: number): boolean => seed % 20 === 17;
const isOverwriteSeed = (seed: number): boolean => seed % 10 === 9;

/** The seed is extended in at least one exercise. */
export const isExtendedSeed = (seed: number): boolean =>
  isLongSeed(seed) || isRetrySeed(seed) || isOverwriteSeed(seed);

/** @param sim a run at its usual end. @returns all its inputs */
export function extend(sim: Simulation, inputs: readonly Input[], plan: ExtensionPlan): Input[] {
  const play = extensionOf(sim.world.seed, plan);
  if (!play) return [...inputs];
  const run = new ExtendedRun(sim, inputs, plan);
  play(run, Math.floor(sim.world.seed / 10));
  sim.onSend = null;
  return run.inputs;
}

type Extension = (run: ExtendedRun, turn: number) => void;

function extensionOf(seed: number, { aim: { actions, stores } }: ExtensionPlan): Extension | null {
  if (isOverwriteSeed(seed)) return actions.includes('crash') ? crashAfterOverwrite : null;
  // Nodes without a store keep sending each other messages, which makes these runs expensive.
  if (isRetrySeed(seed))
    return (stores || seed % 100 === 17) && (actions.includes('loss') || actions.includes('latency'))
      ? lateRetries
      : null;
  const outages = (['pause', 'partition', 'crash'] as const).filter((action) => actions.includes(action));
  // Nodes that share a store have no messages that a partition could stop.
  const usable = stores ? outages.filter((action) => action !== 'partition') : outages;
  return (run, turn) => {
    if (seed % 10 !== 5) burst(run, turn % 10 === 6 ? usable.at(-1) : undefined);
    else if (usable.length > 0 && turn % 2 === 0) outage(run, usable[(turn / 2) % usable.length]);
    else quiet(run, turn % 4 === 3 && actions.includes('pause'));
  };
}

/**
 * Calls time out, and the clients come back to their requests after longer and longer gaps. No node crashes, so a
 * timer that was set after a timeout still fires.
 */
function lateRetries(run: ExtendedRun, turn: number): void {
  const { nodes, actions } = run.plan.aim;
  hideOutcomes(run, turn);
  run.send('requests');
  for (const gapUs of RETRY_GAPS_US) {
    run.waitForFinalRequests();
    const leftUs = run.stretch(gapUs, BUDGET.gap);
    if (run.isOver) return;
    // A pause takes nodes with periodic timers through the rest of the gap. Then their overdue timers fire.
    if (leftUs > MINUTE_US && actions.includes('pause')) {
      const pauses = nodes.map((node) => run.begin('pause', node));
      run.wait(leftUs);
      run.end(pauses, US_PER_S);
    }
    run.send('requests');
  }
  // A retry may only clear what has expired, and leave the work to the next one.
  run.waitForRequests();
  run.send('requests');
}

/** One node gets no responses, one loses some calls and some responses, and one gets its responses too late. */
function hideOutcomes(run: ExtendedRun, turn: number): void {
  const { nodes, stores, actions } = run.plan.aim;
  run.send('requests', 2 * FURTHER_REQUESTS.requests);
  const faults = [0, 1, 2].map((role) => {
    const node = nodes[(turn + role) % nodes.length];
    const peers = nodes.filter((id) => id !== node);
    const callee = stores?.[role % stores.length] ?? peers.find((id) => id === run.leader) ?? peers[0];
    if (stores) run.waitFor('message', node);
    if (!actions.includes('loss') || (role === 2 && actions.includes('latency')))
      return run.disturb('latency', `${callee}->${node}`, LATE_RESPONSE_US);
    return role === 1
      ? run.disturb('loss', `${callee}<->${node}`, 0.3)
      : run.disturb('loss', `${callee}->${node}`, 1);
  });
  run.waitForRequests();
  run.end(faults, US_PER_S);
}

/** Crashes leave requests half done, and then no client calls. Pausing all nodes makes their timers cost nothing. */
function quiet(run: ExtendedRun, pausesAll: boolean): void {
  const { nodes, actions } = run.plan.aim;
  run.send('requests');
  for (let crashes = actions.includes('crash') ? 3 : 0; crashes > 0; crashes--) {
    run.wait(run.random.ms(100, 300) * US_PER_MS);
    run.begin('crash', run.nodeAtWork(), BRIEF_CRASH_MS * US_PER_MS);
  }
  run.waitForFinalRequests();
  const pauses = pausesAll ? nodes.map((node) => run.begin('pause', node)) : [];
  run.stretch(QUIET_US, BUDGET.quiet);
  run.end(pauses);
  run.send('requests');
}

/** A node is away for long, in the middle of its work, and the others get requests before it returns. */
function outage(run: ExtendedRun, action: ActionName): void {
  const { nodes, stores } = run.plan.aim;
  const sinceUs = run.nowUs;
  // Few requests, since their retries use up the budget.
  run.send('requests', stores ? FURTHER_REQUESTS.requests : FEW_REQUESTS);
  // With a store, one node is enough to serve.
  const faults = Array.from({ length: stores ? nodes.length - 1 : 1 }, () =>
    run.begin(action, run.nodeAtWork()),
  );
  run.stretch(OUTAGE_US, BUDGET.outage);
  run.send('requests');
  run.waitForFinalRequests();
  run.end(faults);
  // A retry with a backoff that has no cap comes after up to twice the time that has passed.
  run.wait(2 * (run.nowUs - sinceUs));
  run.send('requests');
}

/** Many requests to one node, which later restarts. Another may be away meanwhile, and must catch up. */
function burst(run: ExtendedRun, action?: ActionName): void {
  const { exercise, aim } = run.plan;
  const faults = action ? [run.begin(action, aim.nodes[aim.nodes.length - 1])] : [];
  run.send('burst', exercise.burst);
  run.waitForBurst();
  run.end(faults);
  run.waitForFinalRequests();
  if (aim.actions.includes('crash')) run.begin('crash', aim.nodes[0], BRIEF_CRASH_MS * US_PER_MS);
  run.wait(STEP_US);
  run.send('requests');
}
