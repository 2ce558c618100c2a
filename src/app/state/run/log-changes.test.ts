import { describe, expect, it } from 'vitest';
import { chain } from '../../../run/testing/sessions';
import type { Experiment } from '../../../scenario/lab/types';
import { animate, lab, openPage, installFakeBrowser } from './testing/page';

const SECOND_US = 1_000_000;

const experiment: Experiment = {
  id: 'front',
  title: 'No front',
  expect: 'Nobody is served.',
  untilSec: 9,
  inputs: ['0s crash front'],
};

installFakeBrowser();

describe('what was changed', () => {
  it('can be undone and done again: acts, knobs, clips, branches, and a new start', async () => {
    const { controller, state, done, hash } = await openPage();
    const { changeLog, redo, undo } = await import('./log-changes');
    const { useHistory } = await import('./history');
    await animate(60);
    await done(controller.act({ action: 'crash', target: 'back', args: [] }));
    await animate(30);
    await done(controller.act({ action: 'set', target: 'back.workers', args: [5] }));
    await animate(30);
    controller.pause();
    await animate(1);
    await done(changeLog('move back crash', { kind: 'time', id: 'i1', atUs: 400_000, untilUs: 800_000 }));
    await done(controller.seek(SECOND_US));
    await done(controller.act({ action: 'slow', target: 'front', args: [3] }));
    await done(changeLog('rename', { kind: 'rename', branch: 'b1', title: 'slower' }));
    const seen = async () => ({
      log: JSON.stringify(state().log?.branches.map(({ id, title, inputs }) => [id, title, inputs])),
      us: state().position.us,
      hash: await hash(),
    });
    const last = await seen();
    const before = state().position;
    await done(controller.restart());
    expect(state().log?.branches).toHaveLength(1);
    controller.pause();

    expect(useHistory.getState().past.map(({ words }) => words)).toEqual([
      'Crash back',
      'Workers 5',
      'move back crash',
      'Slow front ×3',
      'rename',
      'start over',
    ]);
    await done(undo());
    expect(await seen()).toEqual(last);
    expect(state().position).toEqual(before);
    for (let i = 0; i < 5; i++) await done(undo());
    expect(state().log?.branches.map(({ inputs }) => inputs)).toEqual([[]]);
    expect(state()).toMatchObject({ life: 'paused', position: { us: SECOND_US + 1 } });
    await done(undo());
    expect(state().notices.at(-1)?.text).toBe('There is nothing to undo.');
    for (let i = 0; i < 5; i++) await done(redo());
    expect(state().notices.map(({ text }) => text)).toEqual(['Redone: rename.']);
    expect(await seen()).toEqual(last);
  });

  it('goes on when the run was going on, from where it was', async () => {
    const { controller, state, done } = await openPage();
    const { undo } = await import('./log-changes');
    await animate(60);
    await done(controller.act({ action: 'crash', target: 'back', args: [] }));
    await animate(60);
    const { us } = controller.frames.latest?.position ?? { us: 0 };
    await done(undo());
    expect(state().life).toBe('running');
    expect(controller.frames.latest?.position.us).toBeGreaterThanOrEqual(us);
    await animate(10);
    expect(controller.frames.latest?.position.us).toBeGreaterThan(us);
    expect(state().summaries.back.life).toBe('up');
  });

  it('can be undone after an experiment was started and left, and the experiment is taken up again', async () => {
    const { controller, state, done, hash } = await openPage();
    const { redo, undo } = await import('./log-changes');
    const { leaveExperiment, startExperiment } = await import('./experiments');
    await animate(30);
    await done(controller.act({ action: 'crash', target: 'back', args: [] }));
    await animate(30);
    controller.pause();
    const own = { hash: await hash(), position: state().position };
    await done(startExperiment(experiment));
    await animate(10);
    await done(startExperiment(experiment));
    expect(state()).toMatchObject({ trial: { experiment }, clips: [{ words: 'Crash front' }] });
    await animate(10);

    await done(leaveExperiment());
    expect({ hash: await hash(), position: state().position }).toEqual(own);
    await done(undo());
    expect(state()).toMatchObject({ life: 'paused', trial: { experiment }, position: { us: 160_000 } });
    await done(undo());
    await done(undo());
    expect({ hash: await hash(), position: state().position }).toEqual(own);
    expect(state().trial).toBeNull();
    await done(undo());
    expect(state().summaries.back.life).toBe('up');
    for (let i = 0; i < 2; i++) await done(redo());
    expect(state().trial).toMatchObject({ experiment });
  });

  it('in an experiment is told with its verdict', async () => {
    const { state, controller, done, notices } = await openPage();
    const { skipToVerdict, startExperiment } = await import('./experiments');
    await done(startExperiment(experiment));
    await done(skipToVerdict());
    expect(state().trial?.verdict).toEqual({ held: true, says: 'nobody was served.' });
    expect(notices()).toEqual(['No front: held. Nobody was served.']);
    await done(startExperiment(experiment));
    await done(controller.act({ action: 'slow', target: 'back', args: [2] }));
    await done(skipToVerdict());
    expect(state().trial?.verdict?.says).toMatch(/^nobody was served\. But you have changed this run/);
  });

  it('before a verdict takes it back, and there will be another; what is done after it does not', async () => {
    const { controller, state, done } = await openPage();
    const {
      watchExperiment: followTrial,
      leaveExperiment,
      skipToVerdict,
      startExperiment,
    } = await import('./experiments');
    const { undo } = await import('./log-changes');
    const end = followTrial();
    const slowBack = () => done(controller.act({ action: 'slow', target: 'back', args: [2] }));
    await done(startExperiment(experiment));
    await done(skipToVerdict());
    await slowBack();
    expect(state().trial?.verdict?.says).toBe('nobody was served.');
    await done(controller.seek(SECOND_US));
    await slowBack();
    expect(state().trial).toMatchObject({ experiment, verdict: null });
    await done(skipToVerdict());
    expect(state().trial?.verdict?.says).toMatch(/But you have changed this run/);
    await done(undo());
    await done(skipToVerdict());
    expect(state().trial?.verdict?.says).toBe('nobody was served.');
    end();

    await done(controller.seek(SECOND_US));
    await slowBack();
    const offered = () => state().notices.flatMap(({ action }) => action?.title ?? []);
    expect(offered()).toContain('Return to it');
    await done(leaveExperiment());
    expect(offered()).toEqual([]);
  });

  it('in a lab that was left is the first thing to be undone in the next', async () => {
    const { controller, state, done } = await openPage();
    const { recordLeavingLab: rememberLeaving, useHistory } = await import('./history');
    const words = () => useHistory.getState().past.map((step) => step.words);
    await animate(10);
    await done(controller.openLab('second', lab));
    expect(words()).toEqual([]);
    await done(controller.act({ action: 'crash', target: 'back', args: [] }));
    await done(controller.openLab('third', lab));
    await done(controller.openLab('fourth', lab));
    expect(words()).toEqual(['Crash back', `leave ${chain.title}`]);
    expect(useHistory.getState().past.at(-1)?.place).toMatchObject({ labId: 'second' });
    rememberLeaving(null);
    expect(state().labId).toBe('fourth');
  });

  it('in quick moves of one clip is one step', async () => {
    const { controller, state, done } = await openPage();
    const { changeLog, undo } = await import('./log-changes');
    await animate(30);
    await done(controller.act({ action: 'slow', target: 'back', args: [2] }));
    const atUs = state().log?.branches[0]?.inputs[0]?.atUs ?? 0;
    for (const us of [100, 200, 300]) {
      await done(changeLog('move', { kind: 'time', id: 'i1', atUs: us, untilUs: null }, 'whole i1'));
    }
    await done(undo());
    expect(state().log?.branches[0]?.inputs[0]?.atUs).toBe(atUs);
  });
});
