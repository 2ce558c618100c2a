/** Laws of stepping, for every lab: its words, and that a step is a place in the run. */
import { describe, expect, it } from 'vitest';
import type { NextEvent } from '../kernel/events/events';
import { RESTART_TIMER } from '../kernel/node/lifecycle';
import type { Message, Named } from '../kernel/network/message';
import { findInFlight } from '../kernel/network/network';
import { everyNth, isLong } from '../kernel/testing/effort';
import { US_PER_S } from '../kernel/shared/time';
import { displayOf } from '../nodes/display/index';
import { createLog } from '../run/shared/log';
import { Session } from '../run/session';
import { narrateEvent, describeTrigger } from '../run/stepping/narrate-event';
import { stepBack, stepToReaction, narrateStep } from '../run/stepping/index';
import { describeMessage } from '../run/stepping/describe-message';
import { StepObserver } from '../run/stepping/step-observer';
import { textOf } from '../run/shared/narration-parts';
import { experimentSetup } from '../scenario/lab/experiment';
import { breaksOf } from '../scenario/lab/first-break';
import { builtIn } from '../scenario/model/parts';
import type { Lab } from '../scenario/lab/types';
import { openLab, testedLabs } from './testing/open-lab';
import { runFor } from './testing/runs';
import { isPlain, pressNext, saysOf } from './testing/steps';

const labs = await Promise.all(testedLabs.map(({ id }) => openLab(id)));
const PROTOCOLS = ['circuit-breaker', 'paxos', 'pbft', 'raft', 'saga', 'two-phase-commit', 'zab'];
const BREAK_US = 2 * US_PER_S + 1;
const EVENTS = isLong ? 50_000 : 1_000;

/** The run of a lab just before its first break, which is healed after four seconds. A breaker needs longer. */
function broken(lab: Lab): Session {
  const session = runFor(lab, 2, { inputs: [lab.hasProtocol ? '12s heal' : '6s heal'], lookMs: 1 });
  session.act(breaksOf(lab)[0]);
  return session;
}

/** The timer or the work that has no words in its kind, if it is one. */
function wordless({ model }: Session, next: NonNullable<NextEvent>): string[] {
  if (next.kind !== 'timer' && next.kind !== 'work') return [];
  const { kind, steps } = displayOf(model.nodes[next.node].kind);
  const { name } = next.subject as Named;
  return name !== RESTART_TIMER && steps?.events?.[name] === undefined
    ? [`${kind} has no words for ${name}`]
    : [];
}

it.each(labs)('every event of $id is told without words of the engine', ({ lab }) => {
  const session = broken(lab);
  const { model } = session;
  const scout = new StepObserver(session, session.sim.world.events);
  const faults = new Set<string>();
  let heard;
  for (let i = 0; i < EVENTS && (heard = scout.next()); i++) {
    const { trigger } = heard;
    for (const fault of wordless(session, trigger)) faults.add(fault);
    for (const words of [describeTrigger(model, trigger), ...narrateEvent(model, heard)]) {
      if (!isPlain(model, words)) faults.add(words.replace(/\d+/g, '1'));
    }
    if (trigger.kind !== 'deliver') continue;
    const message = trigger.subject as Message;
    const { title, fields } = describeMessage(model, message);
    const announced = describeTrigger(model, trigger);
    if (!message.connection && !announced.endsWith(` from {${message.from}} reaches {${message.to}}`))
      faults.add(`an arrival is not told as one: ${announced}`);
    if (fields.length > 4 || title.length > 20) faults.add(`${title} is too large for a letter`);
  }
  expect([...faults]).toEqual([]);
});

it.each(everyNth(labs, 4, 3))('each single event of $id is told as it was announced', ({ lab }) => {
  const session = broken(lab);
  let { next } = narrateStep(session, 'event', null);
  for (let i = 0; i < 20 && next; i++) {
    const heard = new StepObserver(session, session.sim.world.events).next();
    session.stepEvent();
    const narration = narrateStep(session, 'event', null);
    expect(session.playheadUs).toBe(next.atUs);
    // A kind with steps of its own says what came of the event, and not what it began with.
    if (heard?.steps.length === 0 && heard.trigger.kind !== 'input') {
      const announced = next.letter ? [next.letter.from, next.letter.to] : [textOf(next.parts).slice(1)];
      for (const words of announced) expect(saysOf(narration)).toContain(words);
    }
    next = narration.next;
  }
});

describe.each(labs.filter(({ id }) => PROTOCOLS.includes(id)))('the steps of $id', ({ lab }) => {
  it('are those of a protocol', () => {
    const { model } = broken(lab);
    expect(
      lab.hasProtocol !== undefined || model.nodes.some(({ kind }) => displayOf(kind).steps?.isProtocol),
    ).toBe(true);
  });

  it('leave the run as it is without them', () => {
    const [stepped, played] = [broken(lab), broken(lab)];
    expect(pressNext(stepped, 25)).toHaveLength(25);
    stepped.advance(stepped.playheadUs + US_PER_S);
    played.advance(stepped.playheadUs);
    expect(stepped.sim.hashHex()).toBe(played.sim.hashHex());
  });

  it('happen where and when they were announced, and their letter is on its wire', () => {
    const session = broken(lab);
    let [step] = pressNext(session, 1);
    for (let i = 0; i < 25; i++) {
      const { next } = step;
      if (next?.letter) {
        const link = session.sim.world.links[next.letter.link];
        expect(findInFlight(session.sim, link, next.letter.number)?.arrivesAtUs).toBe(next.atUs);
      }
      [step] = pressNext(session, 1, undefined, step);
      const trigger = new StepObserver(session, step.event - 1).peek();
      expect(trigger?.atUs).toBe(next?.atUs);
      if (trigger?.kind !== 'input') expect(session.model.nodes[trigger?.node ?? -1].id).toBe(next?.node);
      if (trigger?.kind !== 'input')
        expect(step.nodes?.at(0), 'the step is marked where it was announced').toBe(next?.node);
      expect(saysOf(step).length, saysOf(step)).toBeLessThanOrEqual(190);
    }
  });

  it('are told alike to somebody who comes by a link, and lead back', () => {
    const session = broken(lab);
    const last = pressNext(session, 8).at(-1);
    const { events } = session.sim.world;
    expect(textOf(narrateStep(session, 'protocol', last?.follows ?? null).parts)).toBe(last && saysOf(last));
    expect(stepBack(session, last?.follows ?? null)?.event).toBeLessThan(last?.event ?? 0);
    expect(session.sim.world.events).toBeLessThan(events);
  });

  it.each(lab.experiments.map((experiment) => ({ experiment, id: experiment.id })))(
    'are plain words in the experiment $id',
    ({ experiment }) => {
      const { inputs, ...setup } = experimentSetup(lab, experiment, false);
      const session = new Session(builtIn, { ...setup, log: createLog(inputs) }, { clockMs: () => 0 });
      session.advance(Math.max(0, (inputs.at(0)?.atUs ?? 0) - 1));
      const { model } = session;
      const scout = new StepObserver(session, session.sim.world.events);
      const said = new Set<string>();
      for (let i = 0, heard; i < EVENTS && (heard = scout.next()); i++)
        if (heard.steps.length > 0)
          for (const words of [describeTrigger(model, heard.trigger), ...narrateEvent(model, heard)])
            said.add(words);
      expect([...said].filter((words) => !isPlain(model, words)).slice(0, 5)).toEqual([]);
    },
  );

  it('can be gone through from the first break on, however far the run has played', () => {
    const [soon, late] = [broken(lab), broken(lab)];
    soon.advance(BREAK_US);
    late.advance(9 * US_PER_S);
    const first = stepToReaction(soon, BREAK_US);
    expect(first).not.toBeNull();
    expect(stepToReaction(late, BREAK_US)).toEqual(first);
  });
});
