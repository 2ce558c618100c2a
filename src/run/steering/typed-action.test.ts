import { expect, it } from 'vitest';
import { loadLab } from '../../labs/index';
import { builtIn } from '../../scenario/model/parts';
import { machinesOf } from '../cards/summaries';
import { createLog } from '../shared/log';
import { Session } from '../session';
import { parseTypedAction } from './typed-action';

async function sessionAt(id: string, seconds: number): Promise<Session> {
  const lab = await loadLab(id);
  if (!lab) throw new Error(`There is no lab ${id}.`);
  const { scenario } = lab;
  const session = new Session(
    builtIn,
    { scenario, knobs: {}, seed: scenario.seed, invariants: [], log: createLog() },
    { clockMs: () => 0 },
  );
  session.advance(seconds * 1e6);
  return session;
}

function said(session: Session, text: string): string {
  const read = parseTypedAction(session, text);
  if (!read.ok) return read.problem;
  const { action, target, args, lastsUs } = read.value;
  return [action, target, ...args, lastsUs ?? ''].join(' ').trim();
}

it.each([
  ['raft', 'leader'],
  ['zab', 'leader'],
  ['paxos', 'leader'],
  ['pbft', 'primary'],
  ['replication', 'primary'],
  ['leader-lease', 'holding'],
  ['job-scheduler', 'holding'],
])('%s: "crash the leader" hits whoever leads, also the next one', async (id, mode) => {
  const session = await sessionAt(id, 10);
  for (const untilUs of [40e6, 0]) {
    const read = parseTypedAction(session, 'crash the leader');
    if (!read.ok) throw new Error(read.problem);
    const node = session.sim.world.nodes.find((one) => one.id === read.value.target);
    expect(node?.up).toBe(true);
    expect(node && [node.mode, ...machinesOf(session.sim, node).map((one) => one.mode)]).toContain(mode);
    session.act(read.value);
    session.advance(Math.max(untilUs, session.playheadUs));
  }
});

it('reads roles in links, sides and knobs, and says when nobody has one', async () => {
  expect(parseTypedAction(await sessionAt('raft', 0), 'crash leader')).toEqual({
    ok: false,
    problem: 'There is no leader now, so "crash leader" was not done.',
    isVacant: true,
  });
  const session = await sessionAt('raft', 2);
  expect(said(session, 'Isolate $leader')).toBe('isolate s5');
  expect(said(session, '0s..5s cut leader<->follower')).toBe('cut s5<->s1 5000000');
  expect(said(session, 'loss leader->s2 20 %')).toBe('loss s5->s2 0.2');
  expect(said(session, 'partition leader, a follower | s2,s3,s4')).toBe('partition s5,s1 | s2,s3,s4');
});

it.each(['raft', 'replication'])('%s: a leader that is cut off gives way to its successor', async (id) => {
  const session = await sessionAt(id, 10);
  const first = parseTypedAction(session, 'isolate leader');
  if (!first.ok) throw new Error(first.problem);
  session.act(first.value);
  session.advance(40e6);
  expect(said(session, 'crash leader')).toMatch(/^crash \w+$/);
  expect(said(session, 'crash leader')).not.toBe(`crash ${first.value.target}`);
});

it.each([
  ['lb.strategy = powerOfTwo', 'set lb.strategy powerOfTwo'],
  ['set lb.strategy POWEROFTWO', 'set lb.strategy powerOfTwo'],
  ['spike clients 10x 5s', 'spike clients 10 5000000'],
  [' heal\n', 'heal'],
  ['crash s99', 'The input "crash s99" is not valid: There is no node called s99.'],
  ['smash s1', 'The input "smash s1" has no known action: "smash" is not one of crash,'],
  ['set lb.strategy leader', 'The input "set lb.strategy leader" is not valid: lb.strategy'],
  ['10s crash s1', 'The input "10s crash s1" happens now'],
  ['', 'The input "" has no known action'],
  ['a'.repeat(401), 'An input has at most 400 characters.'],
])('reads input %# as the command line does', async (text, begins) => {
  expect(said(await sessionAt('load-balancing', 0), text).slice(0, begins.length)).toBe(begins);
});
