/** In every lab with a machine: what the page shows from a few snapshots a second agrees with a much finer record. */
import { describe, expect, it } from 'vitest';
import { everyNth, isLong } from '../../../kernel/testing/effort';
import { freePlays } from '../../../labs/testing/free-play';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import { runFor, sessionOf } from '../../../labs/testing/runs';
import type { MachineView, StateChange } from '../../../protocol/messages';
import { inspectNode } from '../../../run/cards/inspecting';
import { machinesOf } from '../../../run/cards/summaries';
import type { Session } from '../../../run/session';
import type { Lab } from '../../../scenario/lab/types';
import { detailsAt } from '../../../drawing/widgets/testing/look';
import { activeMachine, type MachineOfNode } from './choose';
import { follow, followedOperation, LINGER_MS, NOT_FOLLOWING, operationOfCard } from './following';
import { historyOf, operationHistory } from './history';
import { formatStay, statesOf, trailOf } from './trail';

const END_US = 10_000_000;
const FINE_US = 10_000;
const SNAPSHOT_US = 250_000;
const PLAYS = isLong ? 8 : 2;

function machinesIn({ sim }: Session): MachineOfNode[] {
  return sim.world.nodes.flatMap((node) =>
    machinesOf(sim, node).map((machine) => ({ node: node.id, machine })),
  );
}

function trailIn({ sim, marks }: Session, { node, machine }: MachineOfNode): StateChange[] {
  const marked = historyOf(marks, { node, machine: machine.id, chart: machine.chart });
  const history = machine.operation?.history;
  const recorded = history ? operationHistory(history, marked) : marked;
  return trailOf(machine, recorded, machine.chart, sim.world.nodes[sim.indexOf(node)].sinceUs);
}

function wordsOf(session: Session, one: MachineOfNode): string {
  return statesOf(trailIn(session, one), one.machine.mode)
    .map(({ state, lastedUs }) => (lastedUs === null ? state : `${state} ${formatStay(lastedUs)}`))
    .join(' > ');
}

function subjectOf({ sim }: Session, { node, machine }: MachineOfNode): string {
  return `${node} ${machine.id} ${machine.operation?.name ?? ''} ${sim.world.nodes[sim.indexOf(node)].sinceUs}`;
}

/** The states in which a machine was seen, each with the first and last time. */
type Seen = { mode: string; fromUs: number; toUs: number }[];

/** What is wrong with a trail. */
function faultsOf(trail: readonly StateChange[], { mode, chart }: MachineView, seen: Seen): string[] {
  const stateAt = (us: number) => trail.findLast(({ atUs }) => atUs <= us)?.to;
  const faults = seen.flatMap((one) =>
    [one.fromUs, one.toUs].flatMap((us) =>
      (stateAt(us) ?? one.mode) === one.mode ? [] : `has ${stateAt(us)} for ${one.mode} at ${us}`,
    ),
  );
  // Two transitions always fit, and every seen state needs at least one.
  const left = Math.min(2, seen.length - 1);
  const wasReset = trail.length === 0 && mode === chart.initial;
  if (trail.length < left && !wasReset) faults.push(`lacks a state of ${seen.map((one) => one.mode).join()}`);
  return faults;
}

const opened = await Promise.all(testedLabs.map(({ id }) => openLab(id)));
const labs = opened.filter(({ lab }) => machinesIn(runFor(lab, 0)).length > 0);
const playsOf = async (lab: Lab): Promise<string[][]> =>
  (await freePlays(lab, [2, 6], PLAYS)).map((inputs) => [...inputs, '7s heal']);

describe('the trail', { timeout: 300_000 }, () => {
  it.each(everyNth(labs, 5))('is true, complete, and the same after a rewind in $id', async ({ lab }) => {
    for (const inputs of await playsOf(lab)) {
      const session = sessionOf(lab, { inputs });
      const record = new Map<string, Seen>();
      const allWords = (): string[] => machinesIn(session).map((one) => wordsOf(session, one));
      let midway: string[] = [];
      for (let us = FINE_US; us <= END_US; us += FINE_US) {
        session.advance(us);
        for (const one of machinesIn(session)) {
          const subject = subjectOf(session, one);
          const seen = record.get(subject) ?? [];
          const latest = seen.at(-1);
          if (latest?.mode === one.machine.mode) latest.toUs = us;
          else record.set(subject, [...seen, { mode: one.machine.mode, fromUs: us, toUs: us }]);
          if (us % SNAPSHOT_US === 0)
            expect(
              faultsOf(trailIn(session, one), one.machine, seen),
              `${subject} at ${us} after ${inputs.join('; ')}`,
            ).toEqual([]);
        }
        if (us === END_US / 2) midway = allWords();
      }
      session.seek(END_US / 2);
      expect(allWords()).toEqual(midway);
    }
  });

  it.each([
    [0.5, /^closed$/],
    [4, /^closed > open$/],
    [12, /^closed > open 5\.\d s > halfOpen \d+ ms > closed$/],
    [15, /^closed$/],
    [18, /^closed > open$/],
  ])('of a breaker that restarts at 14 s is at %d s %s', async (seconds, words) => {
    const { lab } = await openLab('circuit-breaker');
    const fails = 'set dependency.failureRatio 1';
    const inputs = [`1s..4s ${fails}`, '13s crash caller', '14s restart caller', `16s ${fails}`];
    const session = runFor(lab, seconds, { inputs });
    expect(wordsOf(session, machinesIn(session)[0])).toMatch(words);
  });

  it('is that of the winner after an election, also when others stood', async () => {
    const { lab } = await openLab('raft');
    let contested = 0;
    for (let seed = 1; seed <= 30; seed++) {
      const session = runFor(lab, 2, { seed });
      const all = machinesIn(session);
      if (all.filter((one) => trailIn(session, one).length > 1).length > 1) contested++;
      const active = activeMachine(all, session.marks, session.marks.length);
      expect(active && wordsOf(session, active), `seed ${seed}`).toMatch(/candidate \d+ ms > leader$/);
    }
    expect(contested).toBeGreaterThan(0);
  });
});

/** The machine of many operations at each snapshot, as the page follows it. */
function watch(session: Session, node: string, snapshotUs: number): (MachineView | undefined)[] {
  const { sim } = session;
  const frames: (MachineView | undefined)[] = [];
  let [following, overAtUs] = [NOT_FOLLOWING, Infinity];
  for (let us = snapshotUs; us <= END_US; us += snapshotUs) {
    session.advance(us);
    if (us - overAtUs > LINGER_MS * 1_000) following = { ...following, isReleased: true };
    const before = followedOperation(following);
    const details = inspectNode(sim, sim.world.nodes[sim.indexOf(node)], us, before ? [before.name] : []);
    following = follow(following, details, [], true);
    const now = followedOperation(following);
    if (!now?.isOver) overAtUs = Infinity;
    else if (now.name !== before?.name || !before.isOver) overAtUs = us;
    frames.push(following.shown?.machines.find(({ operation }) => operation));
  }
  return frames;
}

describe('a machine of many operations', { timeout: 300_000 }, () => {
  const SUBJECTS = [
    ['saga', 'orchestrator'],
    ['two-phase-commit', 'coordinator'],
    ['two-phase-commit', 'flight'],
    ['idempotency', 'ledger'],
    ['pbft', 'r2'],
  ];

  it.each(SUBJECTS)('stays with one until its end has been seen: %s, %s', async (id, node) => {
    const { lab } = await openLab(id);
    const spikes = (await freePlays(lab, [2, 3], 20)).flatMap((inputs) =>
      inputs.filter((one) => one.includes('spike')),
    );
    for (const inputs of [[], spikes.slice(0, 1)])
      for (const snapshotUs of [SNAPSHOT_US, 4 * SNAPSHOT_US]) {
        const frames = watch(sessionOf(lab, { inputs }), node, snapshotUs).flatMap(
          (one) => one?.operation ?? [],
        );
        const names = [...new Set(frames.map(({ name }) => name))];
        expect(names.length).toBeGreaterThan(1);
        for (const name of names.slice(0, -1)) {
          const atEnd = frames.filter((one) => one.name === name && one.isOver);
          expect(atEnd.length * snapshotUs, `${name} after ${inputs.join()}`).toBeGreaterThanOrEqual(
            LINGER_MS * 1_000,
          );
        }
      }
  });

  it('has the whole trail of the order on the cards, which stays while rejections last', async () => {
    const { lab } = await openLab('saga');
    const session = sessionOf(lab, { knobs: { 'shipping.refusalRatio': 1 } });
    const names: (string | undefined)[] = [];
    for (let us = END_US; us < 2 * END_US; us += SNAPSHOT_US) {
      session.advance(us);
      const { cards } = await detailsAt(session, { cards: [{ id: 'orchestrator' }], names: lab.names ?? {} });
      const name = operationOfCard(cards.orchestrator) ?? '';
      const [machine] = machinesOf(
        session.sim,
        session.sim.world.nodes[session.sim.indexOf('orchestrator')],
        [name],
      );
      expect(machine.operation?.name).toBe(name);
      expect(wordsOf(session, { node: 'orchestrator', machine })).toMatch(/^forward > compensating/);
      names.push(name);
    }
    expect(new Set(names).size).toBeLessThanOrEqual(END_US / 1_000_000);
  });

  it('prefers an order that fails', async () => {
    const { lab } = await openLab('saga');
    const session = sessionOf(lab, { knobs: { 'shipping.refusalRatio': 0.25, 'participants.broker': '' } });
    const ends = watch(session, 'orchestrator', SNAPSHOT_US)
      .slice(END_US / SNAPSHOT_US / 2)
      .filter((one) => one?.operation?.isOver);
    expect(new Set(ends.map((one) => one?.mode))).toEqual(new Set(['compensated']));
    expect(ends.at(-1)?.others?.done).toBeGreaterThan(ends.at(-1)?.others?.compensated ?? 0);
  });
});
