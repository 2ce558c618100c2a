import { describe, expect, it, vi } from 'vitest';
import type { ActionName } from '../../../kernel/shared/input';
import { createLog } from '../../../run/shared/log';
import { Session } from '../../../run/session';
import { stopSetup, type Act, type Goal, type Guide } from '../../../scenario/formats/guides/guide';
import { readWork, workCode } from '../../../scenario/formats/results/guide-result';
import { builtIn } from '../../../scenario/model/parts';
import { animate, lab, openPage, settle, installFakeBrowser } from '../../state/run/testing/page';
import { resultText, verdictsOf } from './result';

installFakeBrowser();

const guide: Guide = {
  id: 'tour',
  title: 'A chain',
  stops: [
    { atSec: 1, caption: 'Calm.', pace: 1000, task: { says: 'Slow back.', does: 'slow back 50' } },
    {
      atSec: 1.1,
      caption: 'Slow.',
      pace: 1000,
      question: {
        asks: 'Who still runs?',
        answers: ['front', 'back'].map((node) => ({ text: node, node, when: [{ node, up: true }] })),
      },
      task: { says: 'Crash back.', does: 'crash back' },
    },
    { atSec: 2, caption: 'Down.' },
    { run: { seed: 9 }, atSec: 0.5, caption: 'Again.', task: { says: 'More.', does: 'set back.workers 4' } },
    { atSec: 1, caption: 'The end.' },
  ],
};

const act = (title: string, ...inputs: string[]): Act => ({ title, inputs, says: '', ends: true, shows: [] });
// The first act claims to end the outage, and does not. The second begins at the very time of the stop.
const acts = [act('Add workers', '2.1s set back.workers 9'), act('Restart back', '2s restart back')];
const outage: Guide = {
  id: 'tour',
  title: 'An outage',
  stops: [
    { atSec: 1, caption: 'Calm.', inputs: ['1.5s crash back'] },
    {
      atSec: 2,
      caption: 'On call.',
      question: {
        asks: 'Why?',
        answers: [false, true].map((isRight) => ({ text: `${isRight}`, when: [{ isRight }] })),
      },
      onCall: {
        symptoms: [],
        explains: '',
        untilSec: 3,
        over: [{ node: 'back', up: true, says: 'back runs' }],
        acts,
      },
      inputs: ['2.5s restart back'],
      pace: 4,
    },
    { atSec: 4, caption: 'What they did.' },
  ],
};

function hashAt(index: number, of = guide, done?: Act): string {
  const { inputs, ...setup } = stopSetup(lab, of, index, done);
  const stop = of.stops[index];
  const session = new Session(builtIn, { ...setup, log: createLog(inputs) }, { clockMs: () => 0 });
  session.advance(Math.round(((done ? stop.onCall?.untilSec : stop.atSec) ?? 0) * 1e6));
  return session.sim.hashHex();
}

async function openGuide(index = 0, opened = guide) {
  const page = await openPage();
  const player = await import('./player');
  const { useGuide } = await import('../../state/guide');
  const { select } = await import('../../state/run/store');
  await page.done(player.startGuide(opened, index, lab));
  const act = (action: ActionName, target: string, ...args: number[]) =>
    page.done(page.controller.act({ action, target, args }));
  const standsAt = async (stop: number) => {
    expect(useGuide.getState()).toMatchObject({ index: stop, phase: 'standing' });
    expect([page.state().life, await page.hash()]).toEqual(['paused', hashAt(stop, opened)]);
  };
  return { ...page, ...player, now: () => useGuide.getState(), select, act, standsAt };
}

describe('a guide', () => {
  it('stands at each stop exactly, at the highest speed and on the way back', async () => {
    const { done, nextSlide: nextStop, previousSlide: previousStop, standsAt, state } = await openGuide();
    for (const index of [1, 2, 3, 4]) {
      await done(nextStop());
      await animate(40);
      await standsAt(index);
      expect(state().headUs).toBe(state().position.us);
    }
    for (const index of [3, 2, 1, 0, 0]) {
      await done(previousStop());
      await standsAt(index);
    }
  });

  it('takes quick presses one after the other', async () => {
    const { done, nextSlide: nextStop, standsAt } = await openGuide();
    await done(Promise.all([nextStop(), nextStop(), nextStop(), nextStop()]));
    await standsAt(2);
  });

  it('goes on to its next stop when the run is played', async () => {
    const { controller, standsAt, now } = await openGuide();
    controller.play();
    await animate(5);
    await standsAt(1);
    expect(now().done).toEqual([]);
  });

  it('ticks a task of another strength, and goes on with its own', async () => {
    const { act, now, standsAt, notices } = await openGuide();
    await act('slow', 'back', 5);
    await animate(5);
    await standsAt(1);
    expect([now().done, notices()]).toEqual([[0], ['The guide goes on with “Slow back ×50”.']]);
  });

  it('waits until the knob of a task has its value', async () => {
    const { act, now, standsAt } = await openGuide(3);
    await act('set', 'back.workers', 3);
    expect(now()).toMatchObject({ phase: 'standing', done: [] });
    await act('set', 'back.workers', 4);
    await animate(40);
    await standsAt(4);
    expect(now().done).toEqual([3]);
  });

  it('takes a click as a guess, and lets the run judge it', async () => {
    const { select, act, now } = await openGuide(1);
    select({ kind: 'node', id: 'back' });
    await act('crash', 'back');
    await animate(5);
    expect(resultText(guide, now())).toContain('0 of 1 prediction right, 1 of 3 tasks done');
    expect(resultText(guide, now())).toContain('You guessed “back”. The run shows “front”.');
    expect(readWork(guide, workCode(guide, now()))).toEqual({ guesses: { 1: 1 }, done: [1], tries: {} });
    for (const code of ['', '0n3n0n0n0n', '0n0n0y0n0n']) expect(readWork(guide, code)).toBeNull();
  });

  it('lets a visitor go astray, beyond the next stop, and leads back', async () => {
    const { act, now, done, goToSlide: goToStop, standsAt, state } = await openGuide();
    await act('crash', 'front');
    await animate(40);
    expect([now().phase, state().position.us > 1_100_000]).toEqual(['astray', true]);
    await done(goToStop(0));
    await standsAt(0);
  });

  it('plays each try at a goal, keeps the one that met it, and goes on with its own run', async () => {
    const { done, startGuide, tryGoal, nextSlide: nextStop, now, state } = await openGuide();
    const aims = [{ says: 'answers', metric: 'throughputPerSec', stat: 'count', atLeast: 1 }] as const;
    const goal = { says: 'Answer.', fromSec: 0.5, aims };
    const stops = [
      { atSec: 1, caption: 'Try.', goal },
      { atSec: 2, caption: 'The end.' },
    ];
    await done(startGuide({ id: 'own', title: 'A goal', stops }, 0, lab));
    await done(tryGoal({ 'back.workers': 3 }));
    expect([now().attempt?.isOver, state().spec?.knobs]).toEqual([false, { 'back.workers': 3 }]);
    await animate(60);
    expect(now()).toMatchObject({ phase: 'standing', attempt: { isOver: true, judged: { isMet: true } } });
    expect([state().life, state().position.us]).toEqual(['paused', 1_000_000]);
    await done(tryGoal({ 'back.serviceTimeMs': 1 }));
    expect(now().attempt?.judged.refusal).toContain('is part of the work');
    expect(now().tries).toEqual({ 0: { 'back.workers': 3 } });
    await done(tryGoal({ 'back.workers': 2 }));
    await done(Promise.all([nextStop(), nextStop(), nextStop()]));
    expect([now().index, now().attempt, state().spec?.knobs]).toEqual([1, null, {}]);
  });

  describe('at a goal', () => {
    async function openGoal(limits: Pick<Goal, 'knobs' | 'most'> = {}) {
      const aims = [{ says: 'answers', metric: 'throughputPerSec', stat: 'count', atLeast: 1 }] as const;
      const goal = { says: 'Answer.', fromSec: 0.5, aims, ...limits };
      return openGuide(0, { id: 'own', title: 'A goal', stops: [{ atSec: 1, caption: 'Try.', goal }] });
    }
    const values = { 'back.workers': 3 };
    const ways: Record<string, () => Promise<void>> = {
      'a typed input': async () =>
        (await import('../../state/run/controller')).controller.act({
          action: 'set',
          target: 'back.workers',
          args: [3],
        }),
      'a switch or a variant': async () =>
        (await import('../../state/run/apply-settings')).applySettings('', values, ''),
      'a replay': async () => (await import('../../state/run/baseline')).replayWithSettings('', values),
      'a preset': async () => (await import('../../state/run/baseline')).restartWithKnobs(values),
    };

    it.each(Object.keys(ways))('takes a change by %s as an attempt', async (way) => {
      const { done, now, state } = await openGoal();
      await Promise.all([import('../../state/run/apply-settings'), import('../../state/run/baseline')]);
      await done(ways[way]());
      await animate(60);
      expect(now()).toMatchObject({
        phase: 'standing',
        tries: { 0: values },
        judged: { 0: { isMet: true } },
      });
      expect(state().spec?.knobs).toEqual(values);
    });

    it.each([
      [undefined, { 'back.workers': 3, 'front.workers': 7 }],
      [1, { 'front.workers': 7 }],
    ])('adds a change to the attempt on screen, within a limit of %s', async (most, expected) => {
      const { act, now } = await openGoal({ knobs: ['back.workers', 'front.workers'], most });
      await act('set', 'back.workers', 3);
      await animate(60);
      await act('set', 'front.workers', 7);
      await animate(60);
      expect(now().tries).toEqual({ 0: expected });
    });

    it('says why a locked setting, or a change after a fault of the user’s, does not count', async () => {
      const { act, now, state } = await openGoal();
      await act('set', 'back.serviceTimeMs', 1);
      expect(state().notices.at(-1)?.text).toMatch(/does not count.*part of the workload/);
      await act('set', 'back.workers', 3);
      expect(state().notices.at(-1)?.text).toMatch(/does not count.*back to the guide/);
      expect([now().phase, now().tries]).toEqual(['astray', {}]);
    });
  });

  it('stays when the run starts over, and ends with its lab', async () => {
    const { done, restartGuide, standsAt, controller, nextSlide: nextStop, now } = await openGuide(2);
    await done(restartGuide());
    await standsAt(0);
    void nextStop();
    controller.leave();
    await settle();
    expect(now().guide).toBeNull();
  });
});

describe('on call', () => {
  it('stays at the stop when the cause is named or skipped', async () => {
    const {
      done,
      guess,
      nextSlide: nextStop,
      restartGuide,
      goToSlide: goToStop,
      standsAt,
      now,
    } = await openGuide(1, outage);
    await done(guess(0));
    await standsAt(1);
    await done(restartGuide());
    await done(goToStop(1));
    await done(nextStop());
    await standsAt(1);
    expect(now()).toMatchObject({ guesses: {}, hasSkippedCause: true });
    await done(nextStop());
    await animate(60);
    await standsAt(2);
  });

  it('lets the run judge each act, rewinds, and goes on with what they did', async () => {
    const {
      done,
      tryResponse: tryAct,
      nextSlide: nextStop,
      previousSlide: previousStop,
      standsAt,
      now,
      hash,
      state,
    } = await openGuide(1, outage);
    const hasPlayed = async (index: number, hasEnded: boolean) => {
      await vi.waitFor(async () => {
        await settle();
        expect(now()).toMatchObject({
          phase: 'standing',
          act: { index, outcome: { hasEnded, met: [hasEnded] } },
        });
      });
      expect([state().life, await hash()]).toEqual(['paused', hashAt(1, outage, acts[index])]);
    };
    await done(tryAct(0));
    await animate(30);
    await hasPlayed(0, false);
    await done(previousStop());
    await standsAt(1);
    await done(tryAct(0));
    await done(tryAct(1));
    void nextStop();
    await hasPlayed(1, true);
    expect(verdictsOf(outage, now()).at(-1)?.lines).toMatchObject([{ outcome: 'bad' }, { outcome: 'good' }]);
    expect(resultText(outage, now())).toContain('0 of 1 cause found, 1 of 1 outage ended');
    expect(resultText(outage, now())).toContain(
      'Add workers (did not end it), then Restart back (ended it).',
    );
    await done(nextStop());
    await animate(60);
    await standsAt(2);
  });

  it('gives no verdict on an act that the visitor has mixed with another', async () => {
    const { done, tryResponse: tryAct, act: give, now } = await openGuide(1, outage);
    await done(tryAct(0));
    await give('restart', 'back');
    await animate(100);
    expect(now()).toMatchObject({ phase: 'astray', act: { outcome: null }, acts: [] });
  });

  it('takes only its own acts from a result', () => {
    const read = (tried: number[]) => readWork(outage, '0n2n0n', {}, tried)?.acts;
    expect([read([1, 0]), read([2]), read([1, 1])]).toEqual([[1, 0], undefined, undefined]);
  });
});
