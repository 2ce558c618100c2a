/** A file with own code is a system like any other, and its failure can be looked into. */
import { drop, expect, goTo, node, openAt, openTool, press, test } from './support';

const source = `const seen = new Set();
node.show(() => ({ seen }));
node.on('broadcast', ({ message }) => {
  seen.add(message);
  console.log('<b>{n9}</b>');
  for (const peer of node.peers) node.send(peer, { type: 'gossip', message });
});
node.on('gossip', ({ message }) => { seen.add(message); });
node.on('read', () => ({ messages: [...seen] }));`;

const ids = ['n1', 'n2', 'n3'];
const file = {
  version: 1,
  title: 'Gossip',
  programs: { main: { language: 'js', source } },
  nodes: [
    { id: 'clients', kind: 'own-clients', params: { nodes: 'nodes', workload: 'broadcast' } },
    ...ids.map((id) => ({ id, kind: 'own-node', group: 'nodes' })),
  ],
  links: [{ between: ['n1', 'n3'], latencyMs: 10, lossRatio: 0.5 }],
};

test('own code survives the builder, and its cards, log and messages can be read', async ({ page }) => {
  await openAt(page, 'raft', 1);
  await drop(page, JSON.stringify(file));
  await expect(node(page, 'n1')).toContainText('seen');
  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(node(page, 'n1')).toContainText('seen');
  await goTo(page, 11);
  await expect(node(page, 'n1')).toContainText(/lacks (\d+).*\1 is missing/);
  await node(page, 'n1').click();
  await expect(await openTool(page, 'Inspect')).toContainText('<b>{n9}</b>');
  await goTo(page, 3);
  await press(page, 'n');
  await page.locator('[data-letter]').click();
  await expect(page.getByRole('group', { name: 'JSON' }).first()).toContainText(
    /"type": "(read|broadcast|gossip)"/,
  );
});
