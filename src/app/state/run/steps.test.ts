import { describe, expect, it } from 'vitest';
import { loadLab } from '../../../labs/index';
import { textOf } from '../../features/narration/hold';
import { animate, openPage, installFakeBrowser } from './testing/page';

installFakeBrowser();

/** The page with the Raft lab, paused just after the crash of its leader. */
async function crashedRaft() {
  const page = await openPage();
  const { controller, done } = page;
  const lab = await loadLab('raft');
  if (!lab) throw new Error('There is no Raft lab.');
  await done(controller.openLab('raft', lab));
  await done(controller.seek(2_000_000));
  await done(controller.act({ action: 'crash', target: 's5', args: [] }));
  const says = (): string => textOf(page.state().step ?? { parts: [] });
  return { ...page, says };
}

describe('steps', () => {
  it('that are asked for at once are all taken, and lead back to the same places', async () => {
    const { steps, state, done, says } = await crashedRaft();
    await done(steps.takeStep('step'));
    const first = state().step;
    await done(Promise.all([1, 2, 3].map(() => steps.takeStep('step'))));
    expect(says()).toMatch(/^s1 votes for s3 in term 2/);
    await done(Promise.all([1, 2, 3].map(() => steps.takeStep('step', true))));
    expect(state().step).toEqual(first);
    expect(state().position).toEqual(first?.at);
  });

  it('by one event tell what the buttons pass over', async () => {
    const { steps, state, done, says } = await crashedRaft();
    await done(steps.takeStep('step'));
    const { events } = state().position;
    await done(steps.takeStep('event'));
    expect([state().position.events, state().step?.size]).toEqual([events + 1, 'event']);
    expect(says()).not.toBe('');
  });

  it('by one event lead through an election, and back through equal states', async () => {
    const { controller, steps, state, done, hash } = await crashedRaft();
    await done(controller.seek(300_000));
    const current = async () => ({ events: state().position.events, hash: await hash() });
    const visited = [await current()];
    for (let i = 1; i <= 12; i++) {
      await done(steps.takeStep('event'));
      visited.push(await current());
      expect(visited[i].events).toBe(visited[0].events + i);
    }
    expect(new Set(visited.map((one) => one.hash)).size).toBe(13);
    for (const earlier of visited.slice(0, -1).reverse()) {
      await done(steps.takeStep('event', true));
      expect(await current()).toEqual(earlier);
    }
  });

  it('go on after an action between two of them, and end when the run plays', async () => {
    const { controller, steps, state, done, says } = await crashedRaft();
    await done(steps.takeStep('step'));
    await done(controller.act({ action: 'crash', target: 's3', args: [] }));
    await done(Promise.resolve());
    expect([says(), state().life]).toEqual(['s3 crashed.', 'paused']);
    controller.play();
    expect(state().step).toBeNull();
  });

  it('are single events where no node has a protocol', async () => {
    const { controller, steps, state, done } = await openPage();
    await animate(5);
    await done(controller.seek(100_000));
    const { events } = state().position;
    await done(steps.takeStep('step'));
    expect(state().position.events).toBe(events + 1);
  });
});

it('a paused run stays paused when it starts over', async () => {
  const { controller, state, done } = await openPage();
  controller.pause();
  await done(controller.restart());
  expect(state().life).toBe('paused');
});
