// @quick
import { expect, it } from 'vitest';
import { fileOf, sim } from './testing/sim';

async function readsLine(references: object): Promise<string | undefined> {
  const nodes = [
    { id: 'users', kind: 'traffic-source', params: { to: 'api', ratePerSec: 20 } },
    { id: 'api', kind: 'service', params: references, callSettings: { ads: { share: 0.5 } } },
    { id: 'finder', kind: 'service', params: { data: 'db' } },
    { id: 'db', kind: 'database' },
    { id: 'ads', kind: 'service' },
  ];
  const { out } = await sim('run', fileOf('reads.json', JSON.stringify({ nodes })), '--until', '2s');
  return /^reads .*/m.exec(out)?.[0];
}

it('says when the count of reads leaves out responses without data', async () => {
  expect(await readsLine({ calls: 'finder ads' })).toMatch(/only responses that carry data$/);
  expect(await readsLine({ calls: 'ads finder' })).toMatch(/\/s\)$/);
});
