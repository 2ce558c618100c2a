// Each node counts its own adds. All tell all they know, and keep the larger count.
const counts = { [node.id]: node.disk.get('own') ?? 0 };
node.show(() => counts);
node.on('add', ({ delta }) => {
  node.disk.set('own', (counts[node.id] += delta));
});
node.on('read', () => ({ value: Object.values(counts).reduce((a, b) => a + b) }));
node.on('counts', (body) => {
  for (const [id, count] of Object.entries(body.counts)) counts[id] = Math.max(counts[id] ?? 0, count);
});
setInterval(() => node.peers.forEach((peer) => node.send(peer, { type: 'counts', counts })), 200);
