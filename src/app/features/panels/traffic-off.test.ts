import { expect, it } from 'vitest';
import { loadLab } from '../../../labs/index';
import { currentBranch } from '../../../run/shared/log';
import { installFakeBrowser, openPage, settle } from '../../state/run/testing/page';

installFakeBrowser();

it.each(['rate-limiting', 'raft'])('Traffic in %s goes off and back, as one undo step each', async (id) => {
  const { controller, state } = await openPage();
  const { trafficSetting } = await import('./choose-main-settings');
  const { useHistory } = await import('../../state/run/history');
  void controller.openLab(id, (await loadLab(id)) ?? expect.fail());
  await settle();
  controller.pause();
  const usual = Number(trafficSetting(state())?.value);
  for (const value of [0, 0, usual, 0, 2 * usual]) {
    void trafficSetting(state())?.turn(value);
    await settle();
    expect(trafficSetting(state())?.value).toBe(value);
  }
  const { inputs } = currentBranch(state().log ?? expect.fail());
  expect(inputs.map(({ action, target }) => (action === 'set' ? action : target)).join(' ')).toBe(
    'off on off set on',
  );
  expect(useHistory.getState().past).toHaveLength(4);
});
