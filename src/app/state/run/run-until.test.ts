import { expect, it } from 'vitest';
import { openPage, installFakeBrowser } from './testing/page';

installFakeBrowser();

it('says where it has stopped, and why unless that was a time', async () => {
  const { controller, state, done } = await openPage();
  const { runUntil } = await import('./run-until');
  controller.pause();
  await done(runUntil({ kind: 'time', us: 2_000_000 }, '2.000 s'));
  await done(runUntil({ kind: 'message', node: 'back' }, 'back gets a message'));
  expect(state().notices.map(({ text }) => text)).toEqual([
    'Stopped at 2.000 s.',
    expect.stringMatching(/^Stopped at 2\.\d+ s: back gets .+\.$/),
  ]);
});
