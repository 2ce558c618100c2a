// Raft, after figure 2 of Ongaro and Ousterhout (2014), without snapshots. Reads go through the log.
let { term, votedFor } = node.disk.get('vote') ?? { term: 0, votedFor: null };
const log = [{ term: 0 }];
for (let i = 1; i < (node.disk.get('length') ?? 1); i++) log.push(node.disk.get(`entry ${i}`));
let leader = null,
  commit = 0,
  applied = 0,
  timer,
  next = {},
  match = {};
const values = new Map(),
  waiting = new Map(),
  handled = new Set();
const isMajority = (count) => count > node.ids.length / 2;
const save = () => node.disk.set('vote', { term, votedFor });
node.show(() => ({ term, votedFor, leader, commit, entries: log.length - 1, values }));

function store(index, entry) {
  log.length = index;
  log.push(entry);
  node.disk.set(`entry ${index}`, entry);
  node.disk.set('length', log.length);
}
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
    node.rpc(peer, { type: 'vote', term, last: log.length - 1, lastTerm: log.at(-1).term }).then((answer) => {
      see(answer.term);
      if (term === mine && leader === null && answer.granted && isMajority(++votes)) lead();
    });
}
function lead() {
  leader = node.id;
  node.role('leader');
  node.agree(`the leader of term ${term}`, node.id);
  for (const peer of node.peers) [next[peer], match[peer]] = [log.length, 0];
  replicate();
}
node.on('vote', (ask, from) => {
  see(ask.term);
  const lastTerm = log.at(-1).term;
  const isCurrent = ask.lastTerm > lastTerm || (ask.lastTerm === lastTerm && ask.last >= log.length - 1);
  const granted = ask.term === term && (votedFor ?? from) === from && isCurrent;
  if (granted) {
    votedFor = from;
    save();
    wait();
  }
  return { term, granted };
});

function replicate() {
  if (leader !== node.id) return;
  for (const peer of node.peers) {
    const before = next[peer] - 1,
      entries = log.slice(before + 1, before + 21);
    node.send(peer, { type: 'append', term, before, beforeTerm: log[before].term, entries, commit });
  }
}
node.on('append', (ask, from) => {
  see(ask.term);
  if (ask.term < term) return node.send(from, { type: 'appended', term });
  leader = from;
  node.role('follower');
  wait();
  if (log[ask.before]?.term !== ask.beforeTerm)
    return node.send(from, { type: 'appended', term, retry: commit + 1 });
  ask.entries.forEach((entry, i) => {
    if (log[ask.before + 1 + i]?.term !== entry.term) store(ask.before + 1 + i, entry);
  });
  const upTo = ask.before + ask.entries.length;
  commitTo(Math.min(ask.commit, upTo));
  node.send(from, { type: 'appended', term, upTo });
});
node.on('appended', (answer, from) => {
  see(answer.term);
  if (answer.term !== term || leader !== node.id) return;
  if (answer.retry) next[from] = Math.max(match[from] + 1, Math.min(next[from], answer.retry));
  if (answer.upTo === undefined) return;
  match[from] = Math.max(match[from], answer.upTo);
  next[from] = match[from] + 1;
  const index = [log.length - 1, ...Object.values(match)].sort((a, b) => b - a)[node.ids.length >> 1];
  if (log[index].term === term) commitTo(index);
});

function commitTo(index) {
  commit = Math.max(commit, index);
  while (applied < commit) {
    const entry = log[++applied],
      client = waiting.get(applied);
    waiting.delete(applied);
    node.agree(`the term of entry ${applied}`, entry?.term);
    const result = entry?.op && apply(entry.op);
    if (client && client.term === entry?.term)
      (result instanceof Error ? client.reject : client.resolve)(result);
  }
}
function apply({ type, key, value, from, to }) {
  if (type === 'write') return void values.set(key, value);
  if (!values.has(key)) return node.error(20, 'no such key');
  if (type === 'read') return { value: values.get(key) };
  if (values.get(key) !== from) return node.error(22, 'another value');
  values.set(key, to);
}
function propose(op, from) {
  // Another copy of a forwarded request may have been carried out before a crash.
  if (leader !== node.id && node.ids.includes(from)) throw node.error(13, 'not the leader');
  if (leader === null) throw node.error(11, 'no leader');
  if (leader !== node.id) return node.rpc(leader, op);
  store(log.length, { term, op });
  replicate();
  return new Promise((resolve, reject) => waiting.set(log.length - 1, { term, resolve, reject }));
}
for (const type of ['read', 'write', 'cas'])
  node.on(type, (op, from) => {
    // The network may deliver a forwarded request twice. The copy gets no answer.
    const name = `${from} ${op.msg_id}`;
    if (handled.has(name)) return new Promise(() => {});
    handled.add(name);
    return propose(op, from);
  });
setInterval(replicate, 100);
wait();
