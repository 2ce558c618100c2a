// @slow
/** A cause names every fault of its run, and each of its claims is borne out by a replay with a full trace. */
import { describe, expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { takesDown, type Input } from '../kernel/shared/input';
import { diskOf } from '../kernel/node/kinds';
import type { LostMessage, Message } from '../kernel/network/message';
import { Simulation } from '../kernel/simulation';
import { createRecorder, entryAt, entryCount } from '../kernel/trace/trace';
import { inputsOf } from '../labs/testing/runs';
import { OWN_NODE } from '../nodes/own-code/own-node/state';
import { jsonOf } from '../nodes/own-code/words';
import { createLog } from '../run/shared/log';
import { Session } from '../run/session';
import { explainWhy } from '../run/trace/why';
import { buildModel } from '../scenario/model/build';
import { builtIn } from '../scenario/model/parts';
import type { Program } from '../scenario/system/types';
import { INVARIANTS, scenarioOf } from './shared/scenario';
import { checked, exerciseNamed, runnerFor } from './testing/checks';
import { js, temptingSolution } from './testing/solutions';
import { WRONG } from './testing/wrong';
import type { Failure } from './shared/types';

const WORDS: Partial<Record<string, RegExp>> = {
  crash: /crashed/,
  pause: /paused/,
  partition: /isolated/,
  cut: /link.* cut/,
  latency: /delayed/,
  loss: /lose/,
  duplicate: /duplicate/,
  skew: /clock.* set/,
  drift: /clock.* ran/,
};
const time = (us: number): string => (us / 1e6).toFixed(2);

function isNamed({ action, target, atUs }: Input, says: string): boolean {
  const sides = target.split('|').map((side) => side.match(/[\w]+(-kv)?/g) ?? []);
  return says
    .split(/; |(?<=\.) /)
    .some(
      (clause) =>
        WORDS[action]?.test(clause) &&
        clause.includes(time(atUs)) &&
        sides.some((ids) =>
          sides.length > 1 ? ids.some((id) => clause.includes(id)) : ids.every((id) => clause.includes(id)),
        ),
    );
}

/** The run again without its invariant, with every message and with the disks at the cause and at each crash. */
function replayed(id: string, program: Program, { seed, inputs, events, atUs, cause }: Failure) {
  const recorder = createRecorder(2 ** 16);
  const model = buildModel(builtIn, scenarioOf(exerciseNamed(id), program), {}, 1, []);
  const sim = new Simulation(model, { seed, recorder });
  sim.setInputs(inputs);
  const disks = new Map<string, string>();
  const crashesUs = inputs.flatMap((input) => (takesDown(input.action) ? input.atUs : []));
  for (const us of [cause?.atUs ?? 0, ...crashesUs].sort((a, b) => a - b)) {
    sim.advance(us, events - sim.world.events);
    for (const node of sim.world.nodes)
      disks.set(`${node.id} ${time(us)}`, JSON.stringify([...(diskOf(node, OWN_NODE)?.disk ?? [])]));
  }
  sim.advance(atUs, events - sim.world.events);
  const entries = Array.from({ length: entryCount(recorder) }, (_, i) => entryAt(recorder, i));
  const messages = (kind: string): Message[] =>
    entries
      .filter((entry) => entry.kind === kind)
      .map(({ subject }) => (kind === 'drop' ? (subject as LostMessage).message : (subject as Message)));
  return { disks, sent: messages('send'), arrived: messages('deliver'), lost: messages('drop') };
}

function expectClaimsHold(id: string, program: Program, failure: Failure): void {
  const { says = '', atUs = 0 } = failure.cause ?? {};
  expect(failure.says).not.toMatch(/lost|counted twice|never got|forgot/);
  const { disks, sent, arrived, lost } = replayed(id, program, failure);
  const [, from, what, to] = /(n\d+) sent (.*?) to ([\w-]+)/.exec(says) ?? [];
  const onLink = (all: Message[]) => all.filter((one) => one.from === from && one.to === to);
  const isIt = (one: Message): boolean => one.sentAtUs === atUs;
  const contentOf = (one: Message): string => jsonOf(one).replace(/"msg_id":\d+/, '');
  if (from) expect(onLink(sent).some(isIt)).toBe(true);
  if (says.includes('It was lost')) expect(onLink(lost).some(isIt)).toBe(true);
  if (says.includes('response was lost'))
    expect(lost.some((one) => one.from === to && one.to === from)).toBe(true);
  if (says.includes('still in flight when') && failure.says.includes('lacks')) {
    const count = (all: Message[]): number => onLink(all).filter(isIt).length;
    expect(count([...arrived, ...lost])).toBeLessThan(count(sent));
  }
  if (says.includes(', once.'))
    expect(onLink(sent).filter((one) => jsonOf(one).includes(`:${what}`))).toHaveLength(1);
  if (says.includes('arrived twice')) {
    const contents = onLink(sent).filter(isIt).map(contentOf);
    expect(onLink(arrived).filter((one) => contents.includes(contentOf(one))).length).toBeGreaterThan(1);
  }
  const [, node, crashedAt] =
    /(n\d+) (?:acknowledged|got it).* wrote nothing .*? crashed at ([\d.]+) s/.exec(says) ?? [];
  if (node) expect(disks.get(`${node} ${crashedAt}`)).toBe(disks.get(`${node} ${time(atUs)}`) ?? '');
  const [, origin, reader] = /(n\d+) confirmed .* (n\d+) had not heard/.exec(says) ?? [];
  const news = arrived.filter((one) => one.from === origin && one.sentAtUs >= atUs);
  if (origin) expect(news.filter((one) => one.to === reader && one.sentAtUs < 10e6)).toEqual([]);
  if (says.includes('so it is lost'))
    expect(
      arrived.filter(
        (one) =>
          one.from === node &&
          one.to !== 'clients' &&
          one.sentAtUs >= atUs &&
          one.sentAtUs < +crashedAt * 1e6,
      ),
    ).toEqual([]);
  if (/crashed|forgot/.test(says)) expect(failure.inputs.some(({ action }) => takesDown(action))).toBe(true);
}

function expectTold(id: string, program: Program, failure: Failure | null): string {
  if (!failure) throw new Error('The wrong program has passed.');
  const { seed, inputs, events, atUs, cause } = failure;
  const faults = inputs.filter(({ action }) => action !== 'heal' && action !== 'restart');
  expect(
    faults.filter((fault) => !isNamed(fault, cause?.says ?? '')),
    cause?.says,
  ).toEqual([]);
  expectClaimsHold(id, program, failure);
  const scenario = scenarioOf(exerciseNamed(id), program);
  const spec = { scenario, invariants: INVARIANTS, knobs: {}, seed, log: createLog(inputs) };
  const session = new Session(builtIn, spec, { clockMs: () => 0 });
  session.advance(atUs);
  session.seekEvent(events);
  const steps = explainWhy(session, { about: 'event', event: events })?.steps ?? [];
  for (const fault of faults)
    expect(steps.some((step) => step.atUs === fault.atUs && WORDS[fault.action]?.test(step.text))).toBe(true);
  expect(steps.map(({ text }) => text).join('\n')).not.toMatch(/a fault|end of|\(role\)/);
  return `${failure.says} ${cause?.says ?? ''}`;
}

describe('the cause', { timeout: 120_000 }, () => {
  it.each(WRONG)('of $title', async ({ id, source, inputs, told }) => {
    const run = await runnerFor(id, js(source));
    expect(expectTold(id, js(source), run({ seed: 1, inputs: inputsOf(inputs) }).failure)).toMatch(told);
  });

  const shrunk = [
    'ids',
    'broadcast',
    'counter',
    'cas',
    'limiter',
    'payment',
    ...(isLong ? ['register', 'election', 'raft'] : []),
  ];
  it.each(shrunk)('of the shrunk failure of the tempting %s', async (id) => {
    expectTold(id, temptingSolution(id), (await checked(id, temptingSolution(id))).failure);
  });
});
