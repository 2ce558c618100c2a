/** Laws of the narration while free play runs: seeded visits to every lab, through the hold that the page uses. */
import { beforeAll, expect, it } from 'vitest';
import {
  falseClaims,
  hiddenEffects,
  olderEffects,
  type Observation,
} from '../../../labs/testing/narrated-events';
import { testedLabs } from '../../../labs/testing/open-lab';
import { everyNth } from '../../../kernel/testing/effort';
import { snapshotsOf, visitsOf, type Visit } from '../../../labs/testing/visits';
import type { Narration } from '../../../protocol/messages';
import type { Fact } from '../../../run/narration/facts';
import { narrateWithFacts } from '../../../run/narration/index';
import { loadAllParts } from '../../../scenario/model/parts';
import { holdNarration, textOf, type HeldNarration } from './hold';

/** How long the facts must be steady until the playing text tells them all. */
const STEADY_MS = 3_000;
/** The characters for which `e2e/panel-pairs.spec.ts` shows that the layout has room. */
const LONGEST = 280;
const WORDS_PER_SEC = 4;
const VAGUE = /this fault|other faults? (is|are)|\w, \S+ and others|still has a fault/i;

interface Frame {
  ms: number;
  sentences: string[];
  current: Narration;
  facts: readonly Fact[];
  hasAction: boolean;
  problems: string[];
}

const sentencesOf = (text: string): string[] => text.split(/(?<=\.) /);
const wordsIn = (text: string): number => text.split(' ').length;

/** What the page shows at each snapshot, and what is wrong with that or with the paused text of that moment. */
function watch(visit: Visit): Frame[] {
  const frames: Frame[] = [];
  const byAction = new Map<string, Observation>();
  let held: HeldNarration | null = null;
  let shownUnder = new Map<string, Observation>();
  for (const { session, ms, stepUs } of snapshotsOf(visit)) {
    const { playheadUs: nowUs, branch, sim } = session;
    const { narration: current = null, facts = [] } =
      narrateWithFacts(session, { scope: visit.scope, step: null }) ?? {};
    held = holdNarration(held, current, ms, true);
    if (!current?.brief || !held.narration || !held.shown) continue;
    const action = textOf(current.brief.sentences[0]);
    const hasAction =
      branch.inputs.some(({ atUs }) => atUs === nowUs) &&
      current.brief.lastInput !== frames.at(-1)?.current.brief?.lastInput;
    const isNew =
      hasAction && (current.aboutInput !== frames.at(-1)?.current.aboutInput || !byAction.has(action));
    if (isNew || !byAction.has(action))
      byAction.set(action, {
        session,
        scope: visit.scope,
        actionUs: hasAction ? nowUs : nowUs - stepUs,
      });
    const [seen, seenPaused] = [textOf(held.shown.sentences[0]), action].map(
      (text) => byAction.get(text) ?? expect.fail(),
    );
    const [text, totals] = [textOf(held.narration), textOf(current)];
    const sentences = sentencesOf(text);
    // What a timed fault did stays until it has been read, so it need not have followed the end of that fault.
    const before = hasAction ? undefined : shownUnder;
    shownUnder = new Map(sentences.map((one) => [one, before?.get(one) ?? seen]));
    const isViolated = sim.world.invariants.some(({ brokenAtUs }) => brokenAtUs >= seenPaused.actionUs);
    const wasViolated = sim.world.invariants.some(
      ({ brokenAtUs }) => brokenAtUs >= 0 && brokenAtUs <= nowUs - stepUs,
    );
    const isFirstViolation = isViolated && !wasViolated && current.rule === 'invariant';
    const problems = [
      ...[...shownUnder].flatMap(([one, under]) => [...falseClaims(seen, one), ...olderEffects(under, one)]),
      ...(text === '' || text.length > LONGEST || /[{|}]/.test(text.replace(' | ', ''))
        ? ['its length or markup']
        : []),
      ...(VAGUE.test(`${text} ${totals}`) ? ['a fault or a node has no name'] : []),
      ...(hasAction && !text.startsWith(action) && !isFirstViolation ? ['the action is missing'] : []),
      ...(isFirstViolation && !text.includes('(see why)') ? ['the violation is missing'] : []),
    ].map((problem) => `“${text}” But: ${problem}`);
    const paused = [
      ...sentencesOf(totals)
        .slice(1)
        .flatMap((one) => olderEffects(seenPaused, one)),
      ...hiddenEffects(seenPaused, totals),
    ];
    frames.push({
      ms,
      sentences,
      current,
      facts,
      hasAction,
      problems: [...problems, ...paused.map((problem) => `paused, “${totals}” But: ${problem}`)],
    });
  }
  return frames;
}

/** What a frame is about, whatever its numbers and words. */
function gistOf({ current, facts }: Frame): string {
  const kinds = facts.map(
    (fact) => `${fact.kind} ${'cause' in fact ? fact.cause?.reason : ''} ${fact.nodes?.join()}`,
  );
  return [current.brief?.lastInput, current.brief?.sentences.map(({ place }) => place), ...kinds].join();
}

/**
 * Once the facts have been steady, the screen has a sentence for each that the paused text has, in the same order. It is
 * one that the narration had meanwhile.
 */
function untoldFacts(frames: readonly Frame[]): string[] {
  return frames.flatMap((frame) => {
    const steady = frames.filter(({ ms }) => ms <= frame.ms && ms >= frame.ms - STEADY_MS);
    if (steady[0].ms > frame.ms - STEADY_MS || steady.some((one) => gistOf(one) !== gistOf(frame))) return [];
    const text = frame.sentences.join(' ');
    const positions = (frame.current.brief?.sentences ?? []).map((_, i) =>
      Math.max(...steady.map(({ current }) => text.indexOf(textOf(current.brief?.sentences[i] ?? current)))),
    );
    const isWhole =
      positions.length > frame.facts.length && positions.every((at, i) => at > (positions[i - 1] ?? -1));
    return isWhole ? [] : `“${text}” But paused: “${textOf(frame.current)}”`;
  });
}

/** Sentences that come again with another number before the next action. That in `service-2` is part of a name. */
function runningNumbers(frames: readonly Frame[]): string[] {
  const seen = new Map<string, string>();
  return frames.flatMap(({ current: { brief } }) =>
    (brief?.sentences ?? [])
      .slice(1)
      .map(textOf)
      .flatMap((text) => {
        const wording = `${brief?.lastInput} ${text.replace(/(?<!\w-?)\d[\d.,]*/g, '#')}`;
        const before = seen.get(wording) ?? text;
        seen.set(wording, text);
        return before === text ? [] : `“${before}” became “${text}”`;
      }),
  );
}

/**
 * The sentences that left the screen, unless the user's next action replaced them. Those that appear together are read
 * one after the other. One that only gains a clause has not left.
 */
function replacedSentences(frames: readonly Frame[]): { text: string; isCutShort: boolean }[] {
  return frames.flatMap(({ ms, sentences }, i) => {
    const added = sentences.filter((text) => !frames[i - 1]?.sentences.includes(text));
    return added.flatMap((text, at) => {
      const end = frames
        .slice(i)
        .find(
          (frame) => !frame.sentences.some((one) => one === text || one.startsWith(`${text.slice(0, -1)}, `)),
        );
      const needsMs = (1_000 * wordsIn(added.slice(0, at + 1).join(' '))) / WORDS_PER_SEC;
      return end && !end.hasAction ? { text, isCutShort: end.ms - ms < needsMs } : [];
    });
  });
}

beforeAll(loadAllParts, 120_000);

const replaced: ReturnType<typeof replacedSentences> = [];

it.each(everyNth(testedLabs, 8, 5).map(({ id }) => id))(
  'the narration of %s is true, tells what the paused one tells without running numbers, and only what followed the action',
  { timeout: 300_000 },
  async (id) => {
    const problems = (await visitsOf(id, Number(process.env.FAULTLINE_SEED ?? 1))).flatMap((visit) => {
      const frames = watch(visit);
      replaced.push(...replacedSentences(frames));
      const found = [
        ...frames.flatMap((frame) => frame.problems),
        ...runningNumbers(frames),
        ...untoldFacts(frames),
      ];
      return [...new Set(found)].slice(0, 2).map((problem) => `${visit.inputs.join(', ')}: ${problem}`);
    });
    expect(problems).toEqual([]);
  },
);

it.each([
  ['backpressure', '9100ms isolate parser', /^Requests succeed, but items are queued/],
  [
    'observability',
    '9100ms partition collector,orders | clients,front,auth,catalog,stock,pay,metrics,registry',
    /^An alert fires/,
  ],
  ['api-gateway', '9100ms crash gateway', /^No request succeeds: they hang/],
  ['distributed-lock', '9100ms isolate l1', /cannot acquire the lock without l1/],
  ['outbox', '9100ms crash shipments', /^Requests succeed, but jobs/],
  ['partitioned-log', '9100ms crash c2', /^Nobody reads|^Its heartbeats/],
  ['pub-sub', '9100ms do shops request', /^You sent a request/],
])(
  '%s, %s: a fact whose words change stays on screen, and can be read',
  { timeout: 60_000 },
  async (id, input, words) => {
    const [visit] = await visitsOf(id);
    const frames = watch({ ...visit, inputs: [input] });
    expect(frames.flatMap(({ sentences }) => sentences)).toContainEqual(expect.stringMatching(words));
    expect(untoldFacts(frames)).toEqual([]);
    expect(
      replacedSentences(frames).filter(({ text, isCutShort }) => isCutShort && words.test(text)),
    ).toEqual([]);
  },
);

// One lab has too few sentences for a share.
it.runIf(process.env.FAULTLINE_LABS === undefined)(
  'at most one sentence in ten leaves before it can be read',
  () => {
    const cutShort = replaced.filter(({ isCutShort }) => isCutShort).map(({ text }) => text);
    expect(replaced.length).toBeGreaterThan(50);
    expect(cutShort.length / replaced.length, cutShort.join('\n')).toBeLessThanOrEqual(0.1);
  },
);
