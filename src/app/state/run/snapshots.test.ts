import { expect, it, vi } from 'vitest';
import { animate, installFakeBrowser, openPage, settle } from './testing/page';

installFakeBrowser();

/** A playing page with a reader that notes, as it is shown, its own time and that of the cards. */
async function openWithReader() {
  const page = await openPage();
  const shown: { ownUs: number | undefined; storedUs: number }[] = [];
  page.controller.snapshots.subscribe(async () => {
    const moment = await page.controller.tryRequest('moment', {});
    return () => shown.push({ ownUs: moment?.position.us, storedUs: page.state().position.us });
  });
  return { ...page, shown };
}

it('shows the data of every reader at the time of the cards, four times a second', async () => {
  const { shown, state } = await openWithReader();
  const storedTimes = new Set<number>();
  for (let i = 0; i < 125; i++) {
    await animate(1);
    storedTimes.add(state().position.us);
  }
  expect(shown).toHaveLength(8);
  expect(shown.map(({ ownUs }) => ownUs)).toEqual([...storedTimes]);
  expect(shown.map(({ storedUs }) => storedUs)).toEqual([...storedTimes]);
});

it('shows an action before the next animation frame', async () => {
  const { controller, state, done, shown } = await openWithReader();
  await animate(3);
  vi.advanceTimersByTime(1);
  await done(controller.act({ action: 'crash', target: 'back', args: [] }));
  await settle();
  expect(state().summaries.back.life).toBe('down');
  expect(shown.at(-1)?.ownUs).toBe(state().position.us);
});

it('shows a crash after one round trip to the worker', async () => {
  const { controller, state, done, worker } = await openPage();
  await animate(3);
  controller.snapshots.subscribe(() => new Promise(() => undefined));
  vi.advanceTimersByTime(1);
  const acted = controller.act({ action: 'crash', target: 'back', args: [] });
  expect(worker().got.slice(-2)).toMatchObject([{ type: 'act' }, { type: 'tick' }]);
  await done(acted);
  expect(state().summaries.back.life).toBe('down');
});

it('shows a crash after one round trip also while an earlier tick is unanswered', async () => {
  const { controller, state, done, worker } = await openPage();
  await animate(3);
  controller.tick(16);
  vi.advanceTimersByTime(1);
  const acted = controller.act({ action: 'crash', target: 'back', args: [] });
  expect(worker().got.slice(-3)).toMatchObject([{ type: 'tick' }, { type: 'act' }, { type: 'tick' }]);
  await done(acted);
  expect(state().summaries.back.life).toBe('down');
});

it('goes on updating the cards while a reader waits for its code', async () => {
  const { controller, state } = await openPage();
  controller.snapshots.subscribe(() => new Promise(() => undefined));
  await animate(64);
  expect(state().position.us).toBeGreaterThan(750_000);
});

it('holds the messages until a slow reader has shown the last of two changes', async () => {
  const { controller, done } = await openPage();
  await animate(3);
  const answers: (() => void)[] = [];
  controller.snapshots.subscribe(async () => {
    await new Promise<void>((answer) => answers.push(answer));
    return () => undefined;
  });
  const before = controller.frames.drawn;
  const changes = [];
  for (const target of ['back', 'front']) {
    vi.advanceTimersByTime(1);
    await done(controller.act({ action: 'crash', target, args: [] }));
    changes.push(controller.frames.latest);
  }
  expect(controller.frames.drawn).toBe(before);
  for (const change of changes) {
    answers.shift()?.();
    await settle();
    expect(controller.frames.drawn).toBe(change);
  }
});

it('moves the messages on when a reader never shows a change', async () => {
  const { controller, done } = await openPage();
  controller.snapshots.subscribe(() => new Promise(() => undefined));
  await done(controller.act({ action: 'crash', target: 'back', args: [] }));
  await animate(125);
  expect(controller.frames.drawn?.position.us).toBe(2_000_000);
});

it('keeps time on a slow device, which gets fewer snapshots until it is fast again', async () => {
  const { controller, shown } = await openWithReader();
  await animate(50, 200);
  expect(controller.frames.latest?.position.us).toBe(10_000_000);
  const countIn = async (frames: number, everyMs: number) => {
    const before = shown.length;
    await animate(frames, everyMs);
    return shown.length - before;
  };
  expect(await countIn(20, 200)).toBe(5);
  await animate(200);
  expect(await countIn(64, 16)).toBe(4);
});
