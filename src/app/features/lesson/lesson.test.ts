/** The page plays the lesson steps of every lab as they are tested, and leaves them at any other act. */
import { describe, expect, it, vi } from 'vitest';
import { isInSample } from '../../../kernel/testing/effort';
import { loadLesson } from '../../../labs/lessons';
import { labEntries } from '../../../labs/index';
import { COURSE, nextLab, ROUTES } from '../../../labs/routes';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import { playLessonRun } from '../../../run/lesson/play';
import { labRevision } from '../../../scenario/formats/revision';
import { lessonStepsOf } from '../../../scenario/lab/lesson';
import { builtIn } from '../../../scenario/model/parts';
import { fakeStorage } from '../share/testing/database';
import { textOf } from '../narration/hold';
import { durationOf, paceOf } from '../../state/lesson/pace';
import { animate, openPage, settle, installFakeBrowser } from '../../state/run/testing/page';

installFakeBrowser();

/** A new page, on which labs are opened by their bare address. */
async function openLesson() {
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  const page = await openPage();
  const store = await import('../../state/lesson/store');
  const { lessonStepNarration } = await import('../../state/lesson/paced');
  const { playLessonStep, restoreLessonStep: takeUpLessonStep } = await import('./player');
  const { undo, redo } = await import('../../state/run/log-changes');
  const { loadParts } = await import('../../../scenario/model/parts');
  const { MODULES: PARTS } = await import('../../../worker/parts');
  await Promise.all(
    [PARTS.lesson, PARTS.longTasks, PARTS.narrator, PARTS.view].flatMap((one) => one.load() ?? []),
  );
  (await import('./follow')).pauseAtLessonOutcomes();
  const enter = async (id: string) => {
    const [{ lab }, lesson] = [await openLab(id), await loadLesson(id)];
    if (!lesson) throw new Error(`${id} has no beats.`);
    await loadParts(lab.scenario, lab.invariants);
    store.enterLesson(lab, lesson, true);
    await page.done(page.controller.openLab(id, lab, null, lesson.opening));
    return { lab, lesson };
  };
  const press = async (index: number) => {
    await page.done(playLessonStep(index));
    const staged = store.currentLessonStep(page.state());
    if (!staged) throw new Error(`Beat ${index} is not on screen. ${page.notices().join(' ')}`);
    return staged;
  };
  const line = (): string => textOf(lessonStepNarration(page.state()) ?? { parts: [] });
  const seek = (us: number) => page.done(page.controller.seek(us));
  const index = () => store.currentLessonStep(page.state())?.index;
  return { ...page, store, enter, press, line, seek, index, playLessonStep, takeUpLessonStep, undo, redo };
}

it('every lab is on exactly one route, and leads to the next', () => {
  expect(ROUTES.flatMap(({ labs }) => labs).sort()).toEqual(labEntries.map(({ id }) => id).sort());
  expect(['retries', 'partitioned-log', ...COURSE.slice(-1)].map(nextLab)).toEqual([
    'cache-stampede',
    'circuit-breaker',
    undefined,
  ]);
});

it('the sentences of every lab name nodes and numbers that it has', async () => {
  for (const { id } of testedLabs) {
    const [{ lab }, lesson] = [await openLab(id), await loadLesson(id)];
    expect(lesson, id).not.toBeNull();
    for (const { words, now } of lesson ? lessonStepsOf(lesson) : []) {
      const numbers = ['total', 'figure', ...Object.keys(lesson?.figures ?? {})].map((name) => `#${name}`);
      const roles = now.inputs.join(' ').match(/\$\w+/g) ?? [];
      const known = [...lab.scenario.nodes.map((node) => node.id), ...numbers, ...roles];
      for (const [, name] of `${words?.during ?? ''} ${words?.outcome ?? ''}`.matchAll(/\{([^ .}]*)/g))
        expect(known, id).toContain(name);
    }
  }
});

it('a slide that is added in the middle of a step can be moved to its outcome', async () => {
  const { enter, press, state, done, line } = await openLesson();
  const { addSlideHere, moveSlideToStepEnd, unfinishedStepEndUs } = await import('../talk/add');
  const { allTalks } = await import('../talk/store');
  const { useShare } = await import('../../state/share');
  await import('../../../scenario/formats/links/moment');
  vi.stubGlobal('localStorage', fakeStorage(new Map()));
  const { lab } = await enter('circuit-breaker');
  useShare.setState({ home: { id: 'circuit-breaker', lab, revision: labRevision(lab) } });
  const { toldUs } = await press(0);
  await done(addSlideHere(false));
  expect(unfinishedStepEndUs(state())).toBe(toldUs);
  const [{ id, slides }] = allTalks();
  expect(await done(moveSlideToStepEnd(id, slides[0].id))).toBeNull();
  expect(unfinishedStepEndUs(state())).toBeNull();
  expect(allTalks()[0].slides).toMatchObject([{ slide: { atSec: toldUs / 1e6, caption: line() } }]);
});

/** A short run of all tests plays one lab of each form: a second trouble, a protocol, a wait, a rival, a pitfall. */
const FORMS = ['retries', 'raft', 'work-queue', 'cap', 'graphql-n-plus-one'];

it('the page shows the very runs that are judged in each lab, and tells them in whole words', async () => {
  const { enter, press, seek, line, hash, notices } = await openLesson();
  for (const { id } of testedLabs.filter((one) => isInSample(one.id, FORMS))) {
    const { lab, lesson } = await enter(id);
    const at = { seed: lab.scenario.seed, atSec: 11 };
    await seek(at.atSec * 1e6);
    for (const [index, lessonStep] of lessonStepsOf(lesson).entries()) {
      const { now, toldUs, endUs, held } = await press(index);
      expect(held, `${id}, ${lessonStep.id}`).toBe(true);
      for (const us of [now.atUs + 500_000, toldUs]) {
        await seek(us);
        expect(line(), `${id}, ${lessonStep.id}`).not.toMatch(
          us === toldUs ? /^$|[{}#$]|– |NaN|undefined/ : /[{}#$]|NaN/,
        );
      }
      // The fixed run has the inputs of the broken one, so it proves both.
      if (index !== 1) continue;
      await seek(endUs);
      const judged = playLessonRun(builtIn, lab, lessonStep.now, at, {
        like: lessonStep.now.like && playLessonRun(builtIn, lab, lessonStep.now.like, at),
      });
      expect([await hash(), now.numbers.figure.at(-1)], id).toEqual([
        judged.session.sim.hashHex(),
        judged.value,
      ]);
    }
    expect(notices(), id).toEqual([]);
  }
}, 600_000);

describe('a visitor', () => {
  it('reads the outcome only at its time, where the run pauses, and goes on by any other act', async () => {
    const { enter, press, seek, line, state, controller, done, index } = await openLesson();
    await enter('retries');
    const { toldUs } = await press(0);
    await seek(toldUs - 200_000);
    expect(line()).toMatch(/^Requests failed: \d+\.$/);
    controller.play();
    await animate(30);
    expect([state().life, state().position.us]).toEqual(['paused', toldUs]);
    expect(line()).toMatch(/^api has recovered.* \d+ requests failed\.$/);
    await done(controller.act({ action: 'crash', target: 'api', args: [] }));
    expect([index(), line(), state().life]).toEqual([undefined, '', 'running']);
    expect((await press(0)).toldUs).toBe(toldUs);
  });

  it.each([false, true])(
    'watches at the pace of the step, unless they have chosen a speed: %s',
    async (hasChosen) => {
      const { enter, press, seek, line, state, controller } = await openLesson();
      const { lab, lesson } = await enter('raft');
      await seek(11_000_000);
      controller.setSpeed(lab.scenario.pace, hasChosen);
      const staged = await press(0);
      const [lines, startMs] = [new Set([line()]), performance.now()];
      for (let i = 0; i < 1_000 && state().life === 'running'; i++) {
        await animate(1, 20);
        lines.add(line());
      }
      expect(staged.keyEvents.length).toBeGreaterThan(2);
      expect([...lines].slice(1, -1)).toEqual(hasChosen ? [] : staged.keyEvents.map(textOf));
      const plannedMs = hasChosen ? 15_000 : durationOf(paceOf(lesson, staged, lab.scenario.pace));
      expect((performance.now() - startMs) / plannedMs).toBeCloseTo(1, 1);
    },
  );

  it('sees single messages throughout a step with slow motion, where the lab shows only their rates', async () => {
    const { enter, press, state, controller } = await openLesson();
    await enter('circuit-breaker');
    await animate(3);
    expect(controller.frames.latest?.detail).toBe('flow');
    const details = new Set();
    await press(0);
    for (let i = 0; i < 200 && state().life === 'running'; i++) {
      await animate(2, 100);
      details.add(controller.frames.latest?.detail);
    }
    expect([...details, state().life]).toEqual(['single', 'paused']);
  });

  it('sees no sentence and no key event of a step again while it rewinds to the next', async () => {
    const { enter, press, seek, line, state, playLessonStep } = await openLesson();
    const { followNarration, useHeldNarration } = await import('../narration/held-narration');
    const { currentKeyEvent } = await import('../../state/lesson/paced');
    await enter('saga');
    await seek((await press(0)).toldUs);
    vi.stubGlobal('matchMedia', () => ({ matches: false }));
    const stop = followNarration();
    const [shown, passed] = [new Set<string>(), new Set<string>()];
    void playLessonStep(1);
    for (let frame = 0; frame < 50; frame++) {
      await animate(1);
      passed.add(line());
      shown.add(textOf(useHeldNarration.getState().held?.narration ?? { parts: [] }));
      expect(currentKeyEvent(state())).toBeNull();
    }
    stop();
    expect(passed.size).toBeGreaterThan(3);
    expect([...shown]).toEqual(['Rewinding…', line()]);
  });

  it('undoes and redoes beats, and a second press meanwhile does nothing', async () => {
    const { enter, press, done, index, undo, redo, playLessonStep, store, state } = await openLesson();
    await enter('retries');
    await done(Promise.all([playLessonStep(0), playLessonStep(1)]));
    await press(1);
    const steps = [index()];
    for (const step of [undo, undo, redo, redo]) {
      await done(step());
      steps.push(store.isHealthy(state()) ? -1 : index());
    }
    expect(steps).toEqual([1, 0, -1, 0, 1]);
  });

  it('is told what is true when the claim fails', async () => {
    const { enter, press, seek, line, store } = await openLesson();
    const { lab, lesson } = await enter('retries');
    if ('impact' in lesson) store.enterLesson(lab, { ...lesson, cure: { ...lesson.cure, knobs: {} } }, true);
    await seek((await press(1)).toldUs);
    expect(line()).toMatch(
      /: (\d+) without a budget, \1 with it\. At this moment the fix does not help much\.$/,
    );
  });

  it('may press before there is a leader, in the past, and very late', async () => {
    const { enter, press, seek } = await openLesson();
    await enter('raft');
    expect((await press(0)).now.inputs).toMatchObject([{ action: 'crash', target: /^s\d$/ }]);
    await enter('retries');
    await seek(4_200_000);
    expect((await press(0)).now.atUs).toBe(4_200_000);
    await enter('retries');
    await seek(130_000_000);
    expect((await press(0)).now.atUs).toBe(11_000_000);
  });

  it.each([0, 1, 2])(
    'finds beat %i again in a link, also where two lesson steps have one run',
    async (pressed) => {
      const { enter, press, controller, done, index, takeUpLessonStep, store } = await openLesson();
      const { lab, lesson } = await enter('backpressure');
      await press(pressed);
      const [place, number] = [structuredClone(controller.resumePoint()), store.lessonStepNumber()];
      store.enterLesson(lab, lesson, false);
      if (place) await done(controller.open({ spec: place.spec, at: place.position, playing: false }));
      expect([index(), store.lessonStepNumber()]).toEqual([undefined, null]);
      void takeUpLessonStep(number ?? 0);
      await settle();
      expect(index()).toBe(pressed);
    },
  );
});
