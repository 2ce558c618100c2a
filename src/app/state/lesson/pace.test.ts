/** The pace of every lesson step: what a viewer gets to see and to read. */
import { describe, expect, it } from 'vitest';
import { everyNth, isLong } from '../../../kernel/testing/effort';
import { loadLesson } from '../../../labs/lessons';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import { createLog } from '../../../run/shared/log';
import { startMeasuringFigure } from '../../../run/lesson/figure';
import { stageLessonStep } from '../../../run/lesson/stage';
import { textOf } from '../../../run/shared/narration-parts';
import { Session } from '../../../run/session';
import { countedOf, lessonStepsOf } from '../../../scenario/lab/lesson';
import { builtIn } from '../../../scenario/model/parts';
import { stepRequestOf } from './layout';
import { numberAt } from '../../../drawing/text/lesson-narration';
import { durationOf, elapsedMsAt, paceOf, sentenceOf, speedOf } from './pace';

async function stage(id: string, index: number, seedOffset = 0, afterSec = 1.37) {
  const [{ lab }, lesson] = [await openLab(id), (await loadLesson(id)) ?? expect.fail()];
  const press = { seed: lab.scenario.seed + seedOffset, atSec: (lab.opensAtSec ?? 10) + afterSec };
  const sessionOf = (knobs = lesson.opening ?? {}, log = createLog()) =>
    new Session(builtIn, { ...lab, knobs, seed: press.seed, log }, { clockMs: () => 0 });
  const staged = stageLessonStep(sessionOf(), stepRequestOf(lab, { lesson, index, press }), () => undefined);
  return { lab, lesson, staged, sessionOf, pace: paceOf(lesson, staged, lab.scenario.pace) };
}

type Step = Awaited<ReturnType<typeof stage>>;

/** Each sentence with the real time that it stays, and that a reader needs to reach its end. */
function sentencesOf({ lesson, staged, pace }: Step) {
  const shown: { wording: string; text: string; staysMs: number; needsMs: number; isOpen: boolean }[] = [];
  for (const span of pace) {
    const frames = Math.ceil(span.ms / 50);
    for (let frame = 0; frame < frames; frame++) {
      const us = span.fromUs + ((span.toUs - span.fromUs) * frame) / frames;
      const texts = textOf(sentenceOf(lesson, staged, span, us)?.parts ?? []).split(/(?<=[.?]) /);
      // Digits and plurals change in place.
      const wordings = texts.map((text) => text.replace(/\d[\d.,]*|–|\b(is|are|was|were)\b|s\b/g, ''));
      for (const one of shown) one.isOpen &&= wordings.includes(one.wording);
      let needsMs = 0;
      for (const [i, wording] of wordings.entries()) {
        if (shown.some((one) => one.isOpen && one.wording === wording)) continue;
        needsMs += 250 * (texts[i] ?? '').split(' ').length;
        shown.push({ wording, text: texts[i] ?? '', staysMs: 0, needsMs, isOpen: true });
      }
      for (const one of shown) if (one.isOpen) one.staysMs += span.ms / frames;
    }
  }
  return shown;
}

function checkPace(step: Step): void {
  const { lab, staged, pace } = step;
  expect(pace.map(({ fromUs }) => fromUs)).toEqual([
    staged.now.atUs,
    ...pace.slice(0, -1).map(({ toUs }) => toUs),
  ]);
  expect(pace.at(-1)?.toUs).toBe(staged.toldUs);
  expect(durationOf(pace)).toBeGreaterThanOrEqual(5_000);
  expect(durationOf(pace)).toBeLessThan(17_000);
  // A tick must move the run, also at 240 frames a second.
  for (const span of pace) expect((speedOf(span) * 1e6) / 240).toBeGreaterThan(1);
  for (const [i, event] of staged.keyEvents.entries()) {
    const nextUs = staged.keyEvents[i + 1]?.atUs ?? staged.toldUs;
    expect(elapsedMsAt(pace, nextUs) - elapsedMsAt(pace, event.atUs)).toBeGreaterThan(1_499);
    for (const span of pace.filter(({ fromUs, toUs }) => fromUs === event.atUs || toUs === event.atUs))
      expect(speedOf(span)).toBeLessThan(0.26 * lab.scenario.pace);
  }
  const sentences = sentencesOf(step);
  expect(sentences.filter(({ text }) => !/^[^{}]+[.?]$/.test(text))).toEqual([]);
  expect(sentences.filter(({ staysMs, needsMs }) => staysMs < needsMs)).toEqual([]);
}

/** The step's number is that of a run that is played to the same moment, also between its samples. */
function checkNumbers({ lesson, staged, sessionOf }: Step): void {
  const { id, now } = lessonStepsOf(lesson)[staged.index] ?? expect.fail();
  const figure = countedOf(lesson, id, now.figure);
  if (!figure || !['count', 'last'].includes(figure.stat)) return;
  const session = sessionOf(staged.now.knobs, createLog(staged.now.inputs));
  const fromUs = staged.now.atUs + Math.round((figure.fromSec ?? 0) * 1e6);
  session.advance(fromUs);
  const read = startMeasuringFigure(session, figure);
  for (let us = fromUs + 31_337; us < staged.toldUs; us += 131_337) {
    session.advance(us);
    expect(numberAt(staged, staged.now, 'total', us), `at ${us}`).toBe(read());
  }
}

it.each(everyNth(testedLabs, 8, 3))(
  'the steps of $id can be followed and read',
  async ({ id }) => {
    for (const seedOffset of isLong ? [0, 1, 2] : [0]) {
      for (const index of [0, 1, 2]) {
        const step = await stage(id, index, seedOffset, 1.37 + 2.61 * seedOffset);
        checkPace(step);
        checkNumbers(step);
      }
    }
  },
  300_000,
);

describe.each([0, 1, 2])('with seed +%i, a step tells in order', (seedOffset) => {
  const told = async (id: string, index: number) => {
    const step = await stage(id, index, seedOffset);
    checkPace(step);
    return step.staged.keyEvents.map(({ node, parts }) => `${node}> ${textOf(parts)}`).join('\n');
  };

  it('the election of Raft', async () => {
    expect(await told('raft', 0)).toMatch(
      /^(s\d)> \1 times out, and becomes a candidate\.\n(.*\n)*(s\d)> \3 votes for s\d\.\n(.*\n)*(s\d)> With 3 votes, \5 becomes the leader\.$/,
    );
  });

  it('the opening of the breaker', async () => {
    expect(await told('circuit-breaker', 1)).toMatch(
      /count failed calls.*\n.*opens its breaker.*\n.*rejects calls/,
    );
  });

  it('failed probes, and no action while they are ignored', async () => {
    const sentences = await told('health-checks', 0);
    expect(sentences).toContain('s2 failed the probes of ops.');
    expect(sentences).not.toMatch(/marked|removed|no requests/);
  });

  it('the compensation of one order', async () => {
    expect(await told('saga', 1)).toMatch(
      /^shipping> shipping rejects (order \d+)\.\ninventory> .*goods\.\npayments> .*money\.\norders> .*\n.* ends \1 as compensated\.$/,
    );
  });
});
