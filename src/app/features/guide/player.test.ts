import { describe, expect, it } from 'vitest';
import { createLog } from '../../../run/history/log';
import { Session } from '../../../run/session';
import { stopSetup, type Guide } from '../../../scenario/guide';
import { readWork, workCode } from '../../../scenario/guide-result';
import { builtIn } from '../../../scenario/parts';
import { animate, lab, openPage, settle, withoutBrowser } from '../../state/run/testing/page';
import { resultText } from './result';

withoutBrowser();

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

function hashAt(index: number): string {
  const { inputs, ...setup } = stopSetup(lab, guide, index);
  const session = new Session(builtIn, { ...setup, log: createLog(inputs) }, { clockMs: () => 0 });
  session.advance(Math.round((guide.stops[index]?.atSec ?? 0) * 1e6));
  return session.sim.hashHex();
}

async function openGuide(index = 0) {
  const page = await openPage();
  const player = await import('./player');
  const { useGuide } = await import('../../state/guide');
  const { select } = await import('../../state/run/store');
  await page.done(player.startGuide(guide, index, lab));
  const act = (action: string, target: string, ...args: number[]) =>
    page.done(page.controller.act({ action, target, args }));
  const standsAt = async (stop: number) => {
    expect(useGuide.getState()).toMatchObject({ index: stop, phase: 'standing' });
    expect([page.state().life, await page.hash()]).toEqual(['paused', hashAt(stop)]);
  };
  return { ...page, ...player, now: () => useGuide.getState(), select, act, standsAt };
}

describe('a guide', () => {
  it('stands at each stop exactly, at the highest speed and on the way back', async () => {
    const { done, nextStop, previousStop, standsAt, state } = await openGuide();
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
    const { done, nextStop, standsAt } = await openGuide();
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
    expect([now().done, notices()]).toEqual([[0], ['The guide goes on with back slow ×50.']]);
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
    const { act, now, done, goToStop, standsAt, state } = await openGuide();
    await act('crash', 'front');
    await animate(40);
    expect([now().phase, state().position.us > 1_100_000]).toEqual(['astray', true]);
    await done(goToStop(0));
    await standsAt(0);
  });

  it('plays each try at a goal, keeps the one that met it, and goes on with its own run', async () => {
    const { done, startGuide, tryGoal, nextStop, now, state } = await openGuide();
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

  it('stays when the run starts over, and ends with its lab', async () => {
    const { done, restartGuide, standsAt, controller, nextStop, now } = await openGuide(2);
    await done(restartGuide());
    await standsAt(0);
    void nextStop();
    controller.leave();
    await settle();
    expect(now().guide).toBeNull();
  });
});
