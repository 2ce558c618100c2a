// @slow
/** What a learner sees of a run: the laws of the labs' steps, letters, cards and *Why?*, on every exercise. */
import { beforeAll, describe, expect, it } from 'vitest';
import {
  detailsRequestOf,
  detailsAt,
  diagramCheckerOf,
  stillAt,
  svgOf,
} from '../../drawing/widgets/testing/look';
import type { Message } from '../../kernel/network/message';
import { findInFlight } from '../../kernel/network/network';
import { inputsOf } from '../../labs/testing/runs';
import { isPlain, pressNext, saysOf } from '../../labs/testing/steps';
import { viewOfSummary } from '../../run/cards/summaries';
import { inspectNode } from '../../run/cards/inspecting';
import { createLog } from '../../run/shared/log';
import { Session } from '../../run/session';
import { narrateEvent, describeTrigger } from '../../run/stepping/narrate-event';
import { stepBack, narrateStep } from '../../run/stepping/index';
import { describeMessage } from '../../run/stepping/describe-message';
import { StepObserver } from '../../run/stepping/step-observer';
import type { NarratedStep } from '../../run/shared/narrated-step';
import { narrate } from '../../run/narration/index';
import { textOf } from '../../run/shared/narration-parts';
import { explainWhy } from '../../run/trace/why';
import { builtIn, loadParts } from '../../scenario/model/parts';
import type { Program } from '../../scenario/system/types';
import { messageDetails } from '../../worker/message-details';
import { labOf } from './lab';
import { exercises } from './list';
import { exerciseNamed, firstFailure } from '../testing/checks';
import { rightSolution, temptingSolution } from '../testing/solutions';
import type { Trial } from './types';

const corner = { width: 400, height: 58 };
const ROOMS = [
  { width: 820, height: 480, isPhone: false, corner },
  { width: 730, height: 340, isPhone: false, corner },
  { width: 343, height: 320, isPhone: true },
];

async function opened(id: string, program: Program, { seed, inputs }: Trial) {
  const lab = labOf(exerciseNamed(id), program);
  const { scenario, invariants } = lab;
  await loadParts(scenario, invariants);
  const spec = { scenario, invariants, knobs: {}, seed, log: createLog(inputs) };
  // A clock that moves gives checkpoints, as in the page.
  let ms = 0;
  return { lab, session: new Session(builtIn, spec, { clockMs: () => (ms += 5) }) };
}
type Run = Awaited<ReturnType<typeof opened>>;

const having = (...inputs: string[]): Trial => ({ seed: 1, inputs: inputsOf(inputs) });
const detailsOf = ({ lab, session }: Run) =>
  detailsAt(session, detailsRequestOf(lab, session, lab.opening?.opened ?? []));

async function flawsOf({ lab, session }: Run): Promise<string[]> {
  const look = await diagramCheckerOf(lab, session);
  // A variable of a program may well be null.
  return ROOMS.flatMap((room) =>
    look(room)
      .filter((flaw) => !flaw.endsWith('“null” is no word'))
      .map((flaw) => `${room.width}: ${flaw}`),
  );
}

/** The sentences of the next events that break a law. A learner's own names stand in quotes or before `=`. */
function badWords({ session }: Run, events: number): string[] {
  const { model } = session;
  const scout = new StepObserver(session, session.sim.world.events);
  const bad = new Set<string>();
  for (let i = 0, heard; i < events && (heard = scout.next()); i++) {
    const { trigger } = heard;
    for (const words of [describeTrigger(model, trigger), ...narrateEvent(model, heard)]) {
      const ours = words.replace(/“[^”{}]*”|writes [^{}]*? to its disk/g, '');
      if (!isPlain(model, ours) || words.length > 220 || /\p{Cc}/u.test(words)) bad.add(words);
    }
    if (trigger.kind !== 'deliver') continue;
    const { title, fields } = describeMessage(model, trigger.subject as Message);
    if (fields.length > 4 || title.length > 20) bad.add(title);
  }
  return [...bad].slice(0, 5);
}

/** Presses *Step back* up to the first step towards the failure. */
function wayBack({ session }: Run): NarratedStep[] {
  const steps: NarratedStep[] = [];
  for (let step; steps.length < 25 && (step = stepBack(session, steps.at(-1)?.follows ?? null));) {
    steps.push(step);
    if (saysOf(step).startsWith('Step 1 of')) break;
  }
  return steps;
}

describe.each(exercises)('a run of $id', ({ id }) => {
  const open = () => opened(id, rightSolution(id), having('300ms crash n1', '500ms restart n1'));

  it('tells every event in plain words', async () => {
    expect(badWords(await open(), 500)).toEqual([]);
  });

  it('takes its steps as announced, fits every room, and is the same run afterwards', async () => {
    const [run, played] = [await open(), await open()];
    const { session } = run;
    session.advance(280_000);
    let [step] = pressNext(session, 1);
    for (let i = 0; i < 6; i++) {
      const { letter, atUs } = step.next ?? {};
      const { sim } = session;
      if (letter)
        expect(findInFlight(sim, sim.world.links[letter.link], letter.number)?.arrivesAtUs).toBe(atUs);
      [step] = pressNext(session, 1, undefined, step);
      expect(new StepObserver(session, step.event - 1).peek()?.atUs).toBe(atUs);
    }
    expect(saysOf(narrateStep(session, 'protocol', null))).toBe(saysOf(step));
    expect(stepBack(session, null)?.event).toBeLessThan(step.event);
    session.advance(1_000_000);
    expect(await flawsOf(run)).toEqual([]);
    const before = await detailsOf(run);
    for (const one of [session, played.session]) one.advance(1_200_000);
    expect(session.sim.hashHex()).toBe(played.session.sim.hashHex());
    session.seek(1_000_000);
    expect(await detailsOf(run)).toEqual(before);
  });
});

// The other two fail by the number of their messages, which no single event explains.
it.each(exercises.filter(({ id }) => id !== 'spread' && id !== 'thrift'))(
  'steps and Why? lead from the failure of $id to its cause',
  async ({ id }) => {
    const failure = await firstFailure(id, temptingSolution(id));
    if (!failure) throw new Error('The tempting solution has passed.');
    const run = await opened(id, temptingSolution(id), failure);
    const { session } = run;
    session.advance(failure.atUs);
    session.seekEvent(failure.events);
    expect(await flawsOf(run)).toEqual([]);
    const summaries = session.sim.world.nodes.map((node) => viewOfSummary(session.sim, node, failure.atUs));
    expect(summaries.flatMap((summary) => (summary.isBlamed ? summary.id : []))).toEqual(
      failure.nodes.slice(0, 1),
    );
    if (failure.inputs.length > 0)
      expect(textOf(narrate(session)?.parts ?? [])).toContain(failure.says.slice(0, -1));
    const why = explainWhy(session, { about: 'event', event: failure.events })?.steps ?? [];
    const back = wayBack(run);
    expect(back.length).toBeLessThan(20);
    for (const told of [why, back])
      if (failure.cause) expect(told.map(({ event }) => event)).toContain(failure.cause.events);
    const forth = pressNext(session, back.length, undefined, back.at(-1)).map(saysOf);
    expect(forth.pop()).toContain(failure.says);
    expect(forth).toEqual(back.map(saysOf).reverse().slice(1));
  },
  60_000,
);

describe('a lost value', () => {
  let run: Run;
  let event = 0;
  beforeAll(async () => {
    run = await opened(
      'broadcast',
      temptingSolution('broadcast'),
      having('2s partition n4 | n1,n2,n3,n5', '3s heal'),
    );
    run.session.advance(11_000_000);
    event = run.session.sim.world.invariants[0].brokenAtEvent;
  });

  it('is two steps from its failure, and has its gap on the card there too', async () => {
    run.session.seekEvent(event);
    const step = stepBack(run.session, stepBack(run.session, null)?.follows ?? null);
    expect(step && saysOf(step)).toMatch(/\(line \d+\).* lost: the link is cut\.$/);
    const { cards } = await detailsOf(run);
    expect(JSON.stringify(cards).match(/"missing"/g)).toHaveLength(1);
    expect(narrateStep(run.session, 'event', null).next?.letter).toBeNull();
    expect(await flawsOf(run)).toEqual([]);
  });

  it('is told by Why? from the partition to the read, also at its cause', () => {
    run.session.seekEvent(event);
    const steps = explainWhy(run.session, { about: 'event', event })?.steps ?? [];
    expect(steps.map(({ text }) => text).join('\n')).toMatch(
      /^n4 was isolated for 1 s\..*, once\..*\(line \d+\) to n\d is lost.*read_ok.*lacks the value[^\n]*$/s,
    );
    run.session.seekEvent(steps[1].event);
    expect(explainWhy(run.session, { about: 'event', event: steps[1].event })?.steps).toEqual(steps);
  });
});

it('shows what a read would give without node.show, and the run does not notice', async () => {
  const source = "let reads = 0; node.on('add', () => {}); node.on('read', () => ({ value: ++reads }));";
  const open = () => opened('counter', { language: 'js', source }, having());
  const [run, played] = [await open(), await open()];
  run.session.advance(10_000);
  await detailsOf(run);
  expect((await detailsOf(run)).cards.n1?.widgets).toMatchObject([
    { fields: [{ name: 'a read gives', text: '1' }] },
  ]);
  for (const { session } of [run, played]) session.advance(3_000_000);
  expect(run.session.sim.hashHex()).toBe(played.session.sim.hashHex());
});

it('keeps all that code names as short, plain text', async () => {
  const source = `const odd = '{n9} {me} <b>$&\\n\\0' + 'x'.repeat(3000);
    let deep = [];
    for (let i = 0; i < 300; i++) deep = [deep];
    const all = { ['__proto__']: 1, $shared: true, toString: 2, [odd]: odd, deep, long: Array(5000).fill(7) };
    node.show(() => all);
    node.on('generate', () => {
      console.log(odd);
      node.role(node.id === 'n1' ? '__proto__' : odd);
      node.disk.set('__proto__', all);
      node.send(node.peers[0], { ...all, type: odd });
      return { id: Math.random() };
    });
    node.on(odd, () => {});`;
  const run = await opened('ids', { language: 'js', source }, having('1s crash n1'));
  const { session } = run;
  expect(badWords(run, 60)).toEqual([]);
  const letter = pressNext(session, 20, ({ next }) => next?.letter?.from !== 'clients').at(-1)?.next?.letter;
  const json = letter && messageDetails(session, letter.link, letter.number)?.text;
  expect(json).toContain('"__proto__": 1,\n  "$shared": true');
  session.advance(1_500_000);
  expect(await flawsOf(run)).toEqual([]);
  expect(svgOf((await stillAt(run.lab, session, 'wide')).still)).not.toMatch(/<b>|\0/);
  expect(JSON.stringify(await detailsOf(run)).length).toBeLessThan(5_000);
  expect(textOf(narrate(session)?.parts ?? [])).toMatch(/^n1 crashed/);
  const [shown, disk, log] = inspectNode(session.sim, session.sim.world.nodes[1], 0).texts ?? [];
  expect(shown.text).toBe('Its memory is lost.');
  expect(disk.text).toContain('"__proto__": {"__proto__": 1');
  expect(log.text).toContain('{n9} {me} <b>$&');
});
