/** In every lab, after its break: the captions of *Why?* are short, in order, in plain words, and true to the trace. */
import { expect, it } from 'vitest';
import type { Message } from '../kernel/network/message';
import { US_PER_S } from '../kernel/shared/time';
import { victimOf } from '../scenario/lab/signals';
import { createLog } from '../run/shared/log';
import { entryInRing, replayTimeRange } from '../run/history/past';
import { playLessonRun } from '../run/lesson/play';
import { buildReplay } from '../run/why/index';
import type { Caption, Replay } from '../run/why/types';
import { Session } from '../run/session';
import { lessonStepsOf } from '../scenario/lab/lesson';
import { experimentSetup } from '../scenario/lab/experiment';
import { firstBreak } from '../scenario/lab/first-break';
import { builtIn } from '../scenario/model/parts';
import { loadLesson } from './lessons';
import { labEntries } from './index';
import { openLab, testedLabs } from './testing/open-lab';
import { part, runSystem, systemOf } from './testing/own-system';
import { everyNth } from '../kernel/testing/effort';

const ENGINE_WORDS = /\b(timer|hop|input|undefined|null|NaN|timedOut|serve done)\b|[a-z][A-Z]|->/;

async function broken(id: string): Promise<Session> {
  const { lab } = await openLab(id);
  const lesson = await loadLesson(id);
  const trouble = lesson && lessonStepsOf(lesson)[0].now;
  const { scenario, invariants } = lab;
  const spec = { scenario, knobs: trouble?.knobs ?? {}, seed: scenario.seed, invariants, log: createLog() };
  let ms = 0;
  const session = new Session(builtIn, spec, { clockMs: () => (ms += 5) });
  const atSec = 6;
  const figure = { says: '', metric: 'errorsPerSec', stat: 'count', toSec: 0 } as const;
  const isPlain = trouble && !trouble.when && !trouble.inputs.join().includes('$');
  const pressed = isPlain
    ? { atUs: atSec * US_PER_S, inputs: trouble.inputs }
    : trouble && playLessonRun(builtIn, lab, { ...trouble, figure }, { seed: scenario.seed, atSec });
  const atUs = pressed?.atUs ?? atSec * US_PER_S;
  session.advance(atUs);
  const own = pressed ? null : firstBreak(lab);
  if (own) session.act(own);
  const inputs = pressed ? experimentSetup(lab, { inputs: pressed.inputs }, false).inputs : [];
  for (const { action, target, args, atUs: afterUs, untilUs } of inputs) {
    session.advance(atUs + afterUs);
    session.act({ action, target, args, lastsUs: untilUs === null ? undefined : untilUs - afterUs });
  }
  session.advance(Math.max(session.playheadUs, atUs + Math.round(8 * scenario.pace * US_PER_S)));
  return session;
}

/** The messages of the request, read without the code that makes captions. */
function messagesOf(session: Session, { request, captions }: Replay): { kind: string; message: Message }[] {
  const found: { kind: string; message: Message }[] = [];
  replayTimeRange(session, captions[0].atUs, session.playheadUs, Infinity, (recorder, at) => {
    const { kind, subject } = entryInRing(recorder, at);
    if (kind !== 'send' && kind !== 'drop' && kind !== 'deliver') return;
    const message = kind === 'drop' ? (subject as { message: Message }).message : (subject as Message);
    if (message.request === request?.number) found.push({ kind, message });
  });
  return found;
}

const ACTIONS = { crashed: 'crash', killed: 'kill', paused: 'pause', partitioned: 'partition', ran: 'do' };

/** How many captions each pattern has checked. */
const matches = new Map<string, number>();

function checkClaims(session: Session, replay: Replay): void {
  const messages = messagesOf(session, replay);
  const has = (kind: string, is: (message: Message) => boolean): boolean =>
    messages.some((one) => one.kind === kind && is(one.message));
  const node = (id: string) => session.sim.node(id);
  const gauge = (name: string): number =>
    session.sim.world.metrics.gauges[session.model.catalog.places.get(name)?.index ?? -1];
  const claims: [RegExp, (found: string[], caption: Caption) => boolean][] = [
    [
      /^(?:One of the |The client )?\{(\S+)\} sends .* to \{(\S+)\}/,
      ([a, b]) => has('send', ({ from, to }) => from === a && to === b),
    ],
    [
      /^\{(\S+)\} (?:calls|forwards it to) \{(\S+)\}/,
      ([a, b]) => has('send', ({ from, to }) => from === a && to === b),
    ],
    [/\{(\S+)\} is down/, ([id]) => !node(id).up],
    [/\{(\S+)\} runs \S+ times slower/, ([id]) => node(id).slow > 1],
    [/\{(\S+)\} is paused/, ([id]) => node(id).pauses > 0],
    [/never reaches \{(\S+)\}/, ([id]) => has('drop', ({ to }) => to === id)],
    [
      /\{(\S+)\}, behind ([\d,]+)/,
      ([id, n]) => gauge(`${id}.queueLength`) === Number(n.replace(',', '')) + 1,
    ],
    [
      /(?:^|\. )\{(\S+)\} rejects it/,
      ([id]) => has('send', ({ from, status }) => from === id && status === 'rejected'),
    ],
    [
      /^\{(\S+)\} responds with an error/,
      ([id]) => has('send', ({ from, status }) => from === id && status === 'failed'),
    ],
    [
      /\{(\S+)\} gets its response/,
      ([id]) => has('deliver', ({ to, status }) => to === id && status === 'completed'),
    ],
    [
      /\{(\S+)\} still has no response/,
      ([id]) => !has('deliver', ({ to, status }) => to === id && status === 'completed'),
    ],
    [/^The new (\w+) \{(\S+)\}/, ([mode, id]) => node(id).mode === mode],
    [
      /After (\d+) attempts/,
      ([n], { node: id }) =>
        messages.filter(
          ({ kind, message }) => kind === 'send' && message.from === id && message.role === 'request',
        ).length === Number(n),
    ],
    [
      /After .*?([\d.]+) (m?s)[,.]/,
      ([n, unit], { atUs }) =>
        Math.abs((atUs - replay.captions[0].atUs) / (unit === 's' ? 1e6 : 1e3) - Number(n)) <=
        (unit === 's' ? 0.05 : 1),
    ],
    [
      /[yY]ou (crashed|killed|paused|partitioned|ran)/,
      ([verb], { atUs }) =>
        session.branch.inputs.some(
          (input) => input.action === ACTIONS[verb as keyof typeof ACTIONS] && input.atUs <= atUs,
        ),
    ],
  ];
  for (const caption of replay.captions) {
    if (caption.event === undefined) session.seek(caption.atUs);
    else session.returnTo(caption.event, caption.atUs);
    expect(session.playheadUs).toBe(caption.atUs);
    for (const [words, holds] of claims) {
      const found = words.exec(caption.says)?.slice(1);
      matches.set(words.source, (matches.get(words.source) ?? 0) + Number(found !== undefined));
      if (found) expect(holds(found, caption), caption.says).toBe(true);
    }
  }
}

const labs = everyNth(testedLabs, 4);

it.each(labs)(
  'Why? tells the break of $id',
  async ({ id }) => {
    const session = await broken(id);
    const lesson = await loadLesson(id);
    const impact = lesson && 'impact' in lesson ? { ...lesson.impact, total: 0 } : undefined;
    const [untilUs, hash] = [session.playheadUs, session.sim.hashHex()];
    const replay = buildReplay(session, { about: null, untilUs, impact });
    expect([session.playheadUs, session.sim.hashHex()]).toEqual([untilUs, hash]);
    if (!replay) throw new Error('There is nothing to replay.');
    const { captions, request } = replay;
    expect(captions.length).toBeGreaterThanOrEqual(request ? 3 : 2);
    expect(captions.length).toBeLessThanOrEqual(4);
    // Where the lab counts the failures of some clients, the request is one of theirs.
    const victim = victimOf(impact?.metric);
    if (
      request?.fate === 'failed' &&
      session.model.nodes.some((node) => node.id === victim && node.kind.isSource)
    )
      expect(captions[0].node).toBe(victim);
    const times = captions.map(({ atUs }) => atUs);
    expect([...times, untilUs]).toEqual([...times, untilUs].sort((a, b) => a - b));
    for (const { says } of captions) {
      expect(says.split(' ').length, says).toBeLessThanOrEqual(14);
      expect(says.replace(/\{.*?\}/g, '')).not.toMatch(ENGINE_WORDS);
      for (const [, name] of says.matchAll(/\{(.*?)\}/g))
        expect(session.model.groups.has(name), says).toBe(true);
    }
    checkClaims(session, replay);
  },
  60_000,
);

it('Why? tells of a request that still waits', () => {
  const clients = part('clients', 'traffic-source', { to: 'api', ratePerSec: 5, timeoutMs: 0 });
  const { session } = runSystem(systemOf(clients, part('api', 'service')), 12, ['6s pause api']);
  const replay = buildReplay(session, { about: null, untilUs: session.playheadUs });
  if (!replay) throw new Error('There is nothing to replay.');
  expect(replay.captions.at(-1)?.says).toContain('still has no response');
  checkClaims(session, replay);
});

it.runIf(labs.length === labEntries.length)('each pattern has checked a caption', () => {
  expect([...matches].filter(([, count]) => count === 0).map(([words]) => words)).toEqual([]);
});
