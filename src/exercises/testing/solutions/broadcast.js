const seen = new Set();
node.show(() => ({ seen }));

node.on('broadcast', ({ message }) => {
  seen.add(message);
  for (const peer of node.peers) tell(peer, message);
});
node.on('gossip', ({ message }) => {
  seen.add(message);
});
node.on('read', () => ({ messages: [...seen] }));

async function tell(peer, message) {
  for (;;) {
    try {
      return await node.rpc(peer, { type: 'gossip', message }, 300);
    } catch {
      await sleep(100 * Math.random());
    }
  }
}
