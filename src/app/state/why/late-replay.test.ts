import { beforeEach, describe, expect, it, vi } from 'vitest';
import { loadLab } from '../../../labs/index';
import { animate, finish, installFakeBrowser, openPage } from '../run/testing/page';
import { HostWorker } from '../run/testing/host-worker';

installFakeBrowser();
beforeEach(() => {
  vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener: () => undefined }));
});

const [ASKED_US, TARGET_US] = [12_000_000, 15_000_000];
const REQUEST = 250;

async function openWithReplays() {
  const { controller, state, worker } = await openPage();
  const { allowReplay, useWhy } = await import('./store');
  const { followRequest, replayRequest } = await import('./ask-why');
  const { sendRequest } = await import('./send-request');
  allowReplay(true);
  const starts = {
    'Why?': () => replayRequest(REQUEST),
    'a followed request': () => followRequest({ request: REQUEST }),
    'Send a request': () => sendRequest('readers', { operation: 'read', key: 3 }),
  };
  const reset = async () => {
    await finish(controller.openLab('cache-eviction', await (loadLab('cache-eviction') ?? expect.fail())));
    await finish(controller.runUntil(ASKED_US));
  };
  /** Calls back after each message from the worker. */
  const onAnswer = (listener: () => void) =>
    vi.spyOn(worker(), 'says').mockImplementation(function (this: HostWorker, message) {
      HostWorker.prototype.says.call(this, message);
      HostWorker.soon(listener);
    });
  return { controller, state, useWhy, starts, reset, onAnswer };
}

describe.each(['Why?', 'a followed request', 'Send a request'] as const)('the replay of %s', (name) => {
  it.each(['seek', 'runUntil'] as const)('never undoes a later %s, whenever that comes', async (jump) => {
    const { controller, state, useWhy, starts, reset, onAnswer } = await openWithReplays();
    await reset();
    let answers = 0;
    onAnswer(() => answers++);
    await finish(starts[name]());
    expect(useWhy.getState().replay).not.toBeNull();
    const allAnswers = answers;
    expect(allAnswers).toBeGreaterThan(1);

    const targetUs = jump === 'seek' ? ASKED_US / 2 : TARGET_US;
    for (let before = 0; before <= allAnswers; before++) {
      await reset();
      let left = before;
      const jumpInTurn = () => {
        if (left-- === 0) void controller[jump](targetUs);
      };
      onAnswer(jumpInTurn);
      const started = starts[name]();
      HostWorker.soon(jumpInTurn);
      await finish(started);
      await animate(30, 100);
      const shown = {
        us: state().position.us,
        isReplaying: useWhy.getState().replay !== null,
        life: state().life,
      };
      expect(shown, `after ${before} answers`).toEqual({ us: targetUs, isReplaying: false, life: 'paused' });
    }
  });
});
