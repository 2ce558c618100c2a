let { term, votedFor } = node.disk.get('vote') ?? { term: 0, votedFor: null };
let leader = null,
  timer;
const save = () => node.disk.set('vote', { term, votedFor });
node.show(() => ({ term, votedFor, leader }));

function see(other) {
  if (other <= term) return;
  [term, votedFor, leader] = [other, null, null];
  save();
  node.role('follower');
}
function wait() {
  clearTimeout(timer);
  timer = setTimeout(stand, 300 + 300 * Math.random());
}
function stand() {
  wait();
  if (leader === node.id) return;
  [term, votedFor, leader] = [term + 1, node.id, null];
  save();
  node.role('candidate');
  const mine = term;
  let votes = 1;
  for (const peer of node.peers)
    node.rpc(peer, { type: 'vote', term }).then((answer) => {
      see(answer.term);
      if (term === mine && answer.granted && ++votes > node.ids.length / 2) {
        leader = node.id;
        node.role('leader');
      }
    });
}
node.on('vote', (ask, from) => {
  see(ask.term);
  const granted = ask.term === term && (votedFor ?? from) === from;
  if (granted) {
    votedFor = from;
    save();
    wait();
  }
  return { term, granted };
});
node.on('beat', (beat, from) => {
  see(beat.term);
  if (beat.term === term) {
    leader = from;
    node.role('follower');
    wait();
  }
  return { term };
});
node.on('leader', () => ({ term, leader }));
setInterval(() => {
  if (leader === node.id)
    for (const peer of node.peers) node.rpc(peer, { type: 'beat', term }).then((answer) => see(answer.term));
}, 100);
wait();
