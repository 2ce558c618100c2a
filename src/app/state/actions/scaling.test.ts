/** Presses + and − in every lab that shows them. */
import { describe, expect, it, vi } from 'vitest';
import type { ActionName } from '../../../kernel/shared/input';
import { createStreams, nextBelow, streamOffset } from '../../../kernel/random/random';
import { everyNth, isLong } from '../../../kernel/testing/effort';
import { US_PER_S } from '../../../kernel/shared/time';
import { labEntries, loadLab } from '../../../labs/index';
import { problemsOf, sessionOf } from '../../../labs/testing/runs';
import { viewOfSummary } from '../../../run/cards/summaries';
import { measure } from '../../../run/metrics/measure';
import type { Lab } from '../../../scenario/lab/types';
import { describeRun } from '../../../frames/opened';
import { useLab, type LabState } from '../run/store';
import { addAction, removeAction, scalableGroups, scalingCommands } from './scaling';

/** A run of a lab, with what the page knows of it. Autoscalers are off, because they undo what the user does. */
function open(labId: string, lab: Lab, seed = lab.scenario.seed) {
  const autoscalers = lab.scenario.nodes.filter(({ kind }) => kind === 'autoscaler');
  const knobs = Object.fromEntries(autoscalers.map(({ id }) => [`${id}.on`, false]));
  const session = sessionOf(lab, { seed, knobs });
  const opened = describeRun(session.model, []);
  const spec = { scenario: lab.scenario, invariants: lab.invariants, knobs, seed, log: session.log };
  const state = (): LabState => {
    const { sim, playheadUs } = session;
    const summaries = sim.world.nodes.map((node) => [node.id, viewOfSummary(sim, node, playheadUs)] as const);
    return { ...useLab.getState(), labId, spec, opened, summaries: Object.fromEntries(summaries) };
  };
  const wait = (seconds: number) => void session.advance(session.playheadUs + Math.round(seconds * US_PER_S));
  const act = (action: ActionName, target: string, ...args: number[]): void => {
    session.act({ action, target, args });
    wait(0.001);
  };
  /** @returns the node that the button has added or removed; empty if it is disabled */
  const press = (button: 'add' | 'remove', group: string): string => {
    const { target, refusal } = (button === 'add' ? addAction : removeAction)(state(), group);
    if (refusal !== null) return '';
    act(button, target);
    return target;
  };
  const total = (metric: string): number =>
    session.model.catalog.places.has(metric) ? measure(session, 'count', [metric], 0) : 0;
  const violated = () => lab.invariants.filter((_, i) => session.sim.world.invariants[i].brokenAtUs >= 0);
  return { session, state, wait, act, press, total, violated };
}

type Run = ReturnType<typeof open>;

/** Requests served, records consumed, and log entries known to be committed. */
function workOf({ session, total }: Run, id: string): number {
  const { commitIndex = 0 } = (session.sim.node(id).state ?? {}) as { commitIndex?: number };
  return total(`${id}.requests.completed`) + total(`${id}.handled`) + commitIndex;
}

const labs = await Promise.all(
  labEntries.map(async ({ id }) => ({ id, lab: (await loadLab(id)) ?? expect.fail(id) })),
);
const groups = labs.flatMap(({ id, lab }) =>
  scalableGroups(open(id, lab).state()).map((group) => ({ id, lab, group })),
);

it('pools, consumers, cache nodes and Raft can scale, and protocols with fixed members cannot', () => {
  const ids = groups.map(({ id }) => id);
  expect(ids).toEqual(
    expect.arrayContaining(['load-balancing', 'work-queue', 'partitioned-log', 'consistent-hashing', 'raft']),
  );
  expect(ids.filter((id) => ['paxos', 'zab', 'pbft', 'retries'].includes(id))).toEqual([]);
});

it('every pool behind a balancer has spares', () => {
  const pools = labs.flatMap(({ id, lab }) =>
    lab.scenario.nodes.flatMap(({ kind, params }) =>
      kind === 'balancer' ? `${id} ${String(params?.servers)}` : [],
    ),
  );
  expect(groups.map(({ id, group }) => `${id} ${group}`)).toEqual(expect.arrayContaining(pools));
});

it('the palette offers the spares of Raft by name', () => {
  const { id, lab } = groups.find((one) => one.id === 'raft') ?? expect.fail();
  const offered = scalingCommands(open(id, lab).state()).filter(
    ({ title }) => title === 'Add to the cluster',
  );
  expect(offered.map(({ context }) => context)).toEqual(['s6', 's7', 's8', 's9']);
});

describe.each(everyNth(groups, 3))('the group $group of the lab $id', ({ id, lab, group }) => {
  const first = lab.scenario.nodes.find((node) => node.group === group)?.id ?? '';

  it('gives work to a member that + has added, and keeps its faults', () => {
    const run = open(id, lab);
    run.wait(5);
    run.act('slow', first, 2);
    const added = run.press('add', group);
    run.wait(15);
    expect(workOf(run, added)).toBeGreaterThan(0);
    expect(run.session.sim.node(added).scaling).toBeNull();
    expect(run.press('remove', group)).toBe(added);
    expect(run.state().summaries[first].slow).toBe(2);
  });

  it('sends nothing more to a member that − has removed, and loses none of its requests', () => {
    const [run, untouched] = [open(id, lab), open(id, lab)];
    const drop = vi.spyOn(run.session.sim, 'drop');
    run.wait(5);
    run.press('add', group);
    run.wait(5);
    run.act('remove', first);
    run.wait(20);
    untouched.wait(30);
    expect(run.state().summaries[first].life).toBe('absent');
    expect(drop.mock.calls.filter(([{ role }, why]) => role === 'request' && why === 'down')).toEqual([]);
    expect(run.total(`${first}.requests.lost`)).toBe(0);
    expect(run.violated()).toEqual(untouched.violated());
  });

  it('disables + at the last spare and − at the last member, and says why', () => {
    const run = open(id, lab);
    while (run.press('add', group) !== '');
    expect(addAction(run.state(), group).refusal).toMatch(/^No spare is left/);
    run.wait(5);
    while (run.press('remove', group) !== '');
    expect(removeAction(run.state(), group).refusal).toBe(`${first} is the last one in service.`);
    run.wait(40);
    const stuck = run.session.sim.world.nodes.filter(({ scaling }) => scaling !== null);
    expect(stuck.map((node) => node.id)).toEqual([]);
    expect(problemsOf(run.session)).toEqual([]);
  });

  it('finishes every change after random presses and faults, and replays them', () => {
    for (let seed = 1; seed <= (isLong ? 40 : 2); seed++) {
      const run = open(id, lab, seed);
      const random = createStreams();
      const offset = streamOffset(random, seed, id);
      const pick = <T>(list: readonly T[]): T => list[nextBelow(random.words, offset, list.length)];
      const ids = lab.scenario.nodes.filter((node) => node.group === group).map((node) => node.id);
      for (let step = 0; step < 14; step++) {
        const action = pick(['add', 'add', 'remove', 'remove', 'crash', 'pause', 'isolate', 'heal'] as const);
        if (action === 'add' || action === 'remove') run.press(action, group);
        else run.act(action, action === 'heal' ? '' : pick(ids));
        run.wait(pick([0.05, 0.3, 1]));
      }
      run.act('heal', '');
      run.wait(45);
      const { sim, log, playheadUs } = run.session;
      const stuck = sim.world.nodes.flatMap((node) => (node.scaling ? `${node.id} ${node.scaling}` : []));
      expect([...stuck, ...problemsOf(run.session)], `seed ${seed}`).toEqual([]);
      if (id === 'raft') expect(run.violated(), `seed ${seed}`).toEqual([]);
      const hash = sim.hashHex();
      run.session.seek(2 * US_PER_S);
      run.session.advance(playheadUs);
      expect([run.session.sim.hashHex(), run.session.log]).toEqual([hash, log]);
    }
  });
});
