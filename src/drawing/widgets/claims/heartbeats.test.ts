/** What a registry draws of the heartbeats does not depend on how many other events there are. */
import { expect, it } from 'vitest';
import { openLab } from '../../../labs/testing/open-lab';
import { runFor } from '../../../labs/testing/runs';
import { detailsAt, detailsRequestOf } from '../testing/look';

it('the lanes of a registry have all heartbeats of their time span, also under heavy traffic', async () => {
  const { lab } = await openLab('service-discovery');
  const knobs = { 'users.ratePerSec': 200, 'instances.heartbeatMs': 1000 };
  const session = runFor(lab, 13, { knobs });
  const { cards } = await detailsAt(session, detailsRequestOf(lab, session, [{ id: 'registry' }]));
  const lanes = cards.registry?.widgets.at(0);
  if (lanes?.is !== 'attempts' || lanes.form !== 'lanes') throw new Error('The registry has no lanes.');
  const expected = lanes.spanUs / 1000 / knobs['instances.heartbeatMs'];
  expect(lanes.rows.map(({ signs }) => signs.length)).toEqual([expected, expected, expected]);
});
