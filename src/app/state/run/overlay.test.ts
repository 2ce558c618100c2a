import { expect, it } from 'vitest';
import { animate, openPage, settle, installFakeBrowser } from './testing/page';

installFakeBrowser();

it('a branch laid over the charts has a run of its own, which goes when it is no longer wanted', async () => {
  const { controller, state, worker, done } = await openPage();
  const { compareWith, watchOverlay: followOverlay } = await import('./overlay');
  const end = followOverlay();
  await animate(60);
  controller.pause();
  await done(controller.seek(500_000));
  await done(controller.act({ action: 'crash', target: 'back', args: [] }));
  await done(compareWith('b0'));
  expect(state().overlay?.divergence).toMatchObject({ first: { here: 'you: Crash back' }, effect: null });
  controller.play();
  await animate(60);
  controller.pause();
  await animate(1);
  expect(state().overlay).toMatchObject({
    branch: 'b0',
    title: 'main',
    divergence: { first: { atUs: 500_001, here: 'you: Crash back', there: null } },
  });
  const run = state().overlay?.run ?? 0;
  const charts = await done(controller.request('summary', {}, run));
  expect(charts?.untilUs).toBe(960_000);
  await done(controller.switchBranch('b0'));
  await settle();
  expect(state().overlay).toMatchObject({ branch: 'b1', title: 'after Crash back' });
  expect(worker().got).toContainEqual(expect.objectContaining({ type: 'close', run }));
  end();
});
