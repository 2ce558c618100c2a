import { describe, expect, it } from 'vitest';
import type { NumberSpec } from '../../../protocol/messages';
import { currentBranch } from '../../../run/shared/log';
import type { Setting } from './forecast';
import { animate, openPage, settle, installFakeBrowser } from './testing/page';

installFakeBrowser();

const TARGET = 'back.workers';

async function openSetting(change: Partial<NumberSpec> = {}) {
  const page = await openPage();
  const hold = await import('./forecast');
  const { knobInput, knobSpec, setKnob: turnKnob } = await import('./knob-spec');
  await animate(10);
  const spec = { ...(knobSpec(page.state(), { target: TARGET }) as NumberSpec), ...change };
  const setting: Setting = {
    spec,
    value: 2,
    turn: (to) => turnKnob(TARGET, spec, to),
    problem: () => null,
    inputFor: (to) => knobInput(page.state(), TARGET, spec, to),
  };
  const given = () => {
    const { log } = page.state();
    return log && currentBranch(log).inputs.map(({ args }) => args[0]);
  };
  return { ...page, ...hold, setting, given, held: () => hold.useForecast.getState().held };
}

describe('a held setting', () => {
  it.each([true, false])('pauses, and gives one input at its release; playing before: %s', async (plays) => {
    const page = await openSetting();
    if (!plays) page.controller.pause();
    page.holdSetting('a', page.setting, 2);
    expect(page.held()?.acts).toEqual([]);
    for (const value of [3, 4, 5]) page.moveSetting('a', value);
    await animate(3);
    expect(page.held()?.acts).toEqual([{ action: 'set', target: TARGET, args: [5] }]);
    expect([page.controller.playing, page.given()]).toEqual([false, []]);
    page.releaseSetting('a');
    await settle();
    expect([page.controller.playing, page.given(), page.held()]).toEqual([plays, [5], null]);
  });

  it.each(['a cancel', 'a release at the old value'])('gives no input after %s', async (end) => {
    const page = await openSetting();
    page.holdSetting('a', page.setting, 5);
    if (end === 'a cancel') page.cancelSetting('a');
    page.moveSetting('a', end === 'a cancel' ? 6 : 2);
    page.releaseSetting('a');
    await settle();
    expect([page.controller.playing, page.given(), page.held()]).toEqual([true, [], null]);
  });

  it('applies quick releases in their order, and plays on after the last', async () => {
    const page = await openSetting();
    for (const value of [3, 2]) {
      page.holdSetting('a', page.setting, value);
      page.releaseSetting('a');
    }
    await animate(2);
    expect([page.controller.playing, page.given()]).toEqual([true, [3, 2]]);
  });

  it('ends without an input when the run is replaced', async () => {
    const page = await openSetting();
    page.holdSetting('a', page.setting, 5);
    await page.done(page.controller.restart());
    page.releaseSetting('a');
    await settle();
    expect([page.given(), page.held(), page.usePendingValue.getState().draft]).toEqual([[], null, null]);
  });

  it('has no forecast if it restarts the run', async () => {
    const page = await openSetting({ restarts: true });
    page.holdSetting('a', page.setting, 5);
    expect([page.controller.playing, page.held()]).toEqual([true, null]);
  });
});
