/** The four actions of a message do what they say to the letter of a step, in every lab. */
import { describe, expect, it } from 'vitest';
import type { Message } from '../kernel/network/message';
import { forEachInFlight } from '../kernel/network/network';
import { everyNth, isLong } from '../kernel/testing/effort';
import { displayOf } from '../nodes/display/index';
import { Session } from '../run/session';
import { stepForward, narrateStep } from '../run/stepping/index';
import { actOnMessage } from '../run/stepping/message-actions';
import type { MessageLabel, NarratedStep } from '../run/shared/narrated-step';
import { openSession, quiet } from '../run/testing/sessions';
import { builtIn } from '../scenario/model/parts';
import { openLab, testedLabs } from './testing/open-lab';
import { runFor } from './testing/runs';
import { saysOf } from './testing/steps';

const labs = await Promise.all(testedLabs.map(({ id }) => openLab(id)));
const DELAY_US = 200_000;
const ACTIONS = ['copy', 'drop', 'delay', 'deliver'] as const;
const MOST_STEPS = 3_000;

/** The times at which a message and its copies will arrive. */
function arrivals({ sim }: Session, { link, number }: MessageLabel): number[] {
  const times: number[] = [];
  forEachInFlight(sim, (message, atUs) => {
    if (message.link === link && message.number === number) times.push(atUs);
  });
  return times;
}

function targetOf({ from, to, number }: MessageLabel): string {
  return `${from}->${to}#${number}`;
}

function hasProtocol({ model }: Session): boolean {
  return model.nodes.some(({ kind }) => displayOf(kind).steps?.isProtocol);
}

/** Steps as the page does, until a letter comes next that has no copy. */
function nextLetter(session: Session, from: NarratedStep | null): NarratedStep | null {
  for (let step = from, left = MOST_STEPS; left > 0; left--) {
    const letter = step?.next?.letter;
    if (letter && arrivals(session, letter).length === 1) return step;
    if (hasProtocol(session)) step = stepForward(session, step?.follows ?? null);
    else if (!session.stepEvent()) step = null;
    else if (session.sim.peek()?.kind === 'deliver') step = narrateStep(session, 'event', null);
    else continue;
    if (!step) break;
  }
  return null;
}

function expectEqualWhenReopened(session: Session): void {
  const again = new Session(
    builtIn,
    { ...session.spec, log: session.log },
    { clockMs: () => 0, recorded: false },
  );
  again.returnTo(session.sim.world.events, session.playheadUs);
  expect([again.playheadUs, again.sim.hashHex()]).toEqual([session.playheadUs, session.sim.hashHex()]);
}

/** Acts on the letter of a step, and checks what follows. */
function check(session: Session, step: NarratedStep, action: (typeof ACTIONS)[number]): NarratedStep | null {
  const letter = step.next?.letter as MessageLabel;
  const [[dueUs], beforeUs] = [arrivals(session, letter), session.playheadUs];
  const act = { action, target: targetOf(letter), args: action === 'delay' ? [DELAY_US] : [] };
  // Without a step the run stays just after the action, where its effect can be seen.
  const twin = new Session(
    builtIn,
    { ...session.spec, log: session.log },
    { clockMs: () => 0, recorded: false },
  );
  twin.returnTo(session.sim.world.events, beforeUs);
  actOnMessage(twin, act, null);
  const expected = { copy: [dueUs, dueUs], drop: [], delay: [dueUs + DELAY_US], deliver: [] }[action];
  expect(arrivals(twin, letter), `${action} ${act.target}`).toEqual(expected);
  expect(twin.playheadUs - beforeUs).toBe(dueUs === beforeUs ? 0 : 1);
  const [lost, lostBefore] = [twin, session].map(({ sim }) => sim.world.links[letter.link].dropped);
  if (action === 'drop') expect(lost).toBeGreaterThan(lostBefore);

  const narration = actOnMessage(session, act, step);
  expect(session.log.branches).toHaveLength(1);
  expect(session.log.branches[0].inputs).toEqual(twin.log.branches[0].inputs);
  if (narration && action !== 'deliver')
    expect(saysOf(narration)).toContain(`“${letter.title}” from ${letter.from} to ${letter.to}`);
  if (narration?.next?.letter)
    expect(arrivals(session, narration.next.letter)).toContain(narration.next.atUs);
  return narration;
}

describe('an action on the next letter', () => {
  it.each(everyNth(labs, 4, 2))('does what it says in $id', ({ lab }) => {
    const session = runFor(lab, isLong ? 2 : 0.2, { lookMs: 1 });
    const rounds = isLong ? 20 : hasProtocol(session) ? 3 : 1;
    let [step, done]: [NarratedStep | null, number] = [null, 0];
    for (; done < rounds * ACTIONS.length && (step = nextLetter(session, step)); done++)
      step = check(session, step, ACTIONS[done % ACTIONS.length]);
    expect(done).toBeGreaterThanOrEqual(ACTIONS.length);
    expectEqualWhenReopened(session);
  });
});

describe('a message that is due in this microsecond', () => {
  /** A message and its copy arrive together. The run stands between them. */
  function between(): { session: Session; target: string; letter: MessageLabel } {
    const session = openSession(quiet);
    const letter = nextLetter(session, null)?.next?.letter as MessageLabel;
    actOnMessage(session, { action: 'copy', target: targetOf(letter), args: [] }, null);
    while ((session.sim.peek() as { subject?: Message }).subject?.number !== letter.number)
      session.stepEvent();
    session.stepEvent();
    expect(arrivals(session, letter)).toEqual([session.playheadUs]);
    return { session, target: targetOf(letter), letter };
  }

  it('is dropped in the past on a new branch, which parts before that microsecond', () => {
    const { session, target, letter } = between();
    const [events, us] = [session.sim.world.events, session.playheadUs];
    session.advance(us + 1_000_000);
    session.returnTo(events, us);
    actOnMessage(session, { action: 'drop', target, args: [] }, null);
    expect(session.log.branches.map(({ inputs }) => inputs.length)).toEqual([1, 2]);
    expect(session.branch.forkAtUs).toBe(us - 1);
    expect(arrivals(session, letter)).toEqual([]);
    expectEqualWhenReopened(session);
  });

  it('is delivered without an input, and then out of reach', () => {
    const { session, target } = between();
    actOnMessage(session, { action: 'deliver', target, args: [] }, null);
    expect(() => actOnMessage(session, { action: 'drop', target, args: [] }, null)).toThrow(
      'no longer in flight',
    );
    expect(session.branch.inputs).toHaveLength(1);
  });
});
