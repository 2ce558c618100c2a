/** The code with which each exercise begins. It runs, and does not pass. */
import type { ExerciseId } from './titles';

const ELECTION = `let term = 0;
let leader = null;
let timer;
node.show(() => ({ term, leader }));
node.on('leader', () => ({ term, leader }));

// Call this with the term of each message and response.
function seeTerm(other) {
  if (other <= term) return;
  term = other;
  leader = null;
  node.role('follower');
}

function resetTimer() {
  clearTimeout(timer);
  const ms = 300 + 300 * Math.random();
  timer = setTimeout(startElection, ms);
}

function startElection() {
  resetTimer();
  if (leader === node.id) return;
  term++;
  leader = null;
  node.role('candidate');
  // Ask node.peers for votes. Lead only with a majority.
  becomeLeader();
}

function becomeLeader() {
  leader = node.id;
  node.role('leader');
  // The run fails if another node claims this term.
  node.agree(\`the leader of term \${term}\`, node.id);
}

node.on('heartbeat', (body, from) => {
  seeTerm(body.term);
  if (body.term < term) return;
  leader = from;
  node.role('follower');
  resetTimer();
});

setInterval(() => {
  if (leader !== node.id) return;
  for (const peer of node.peers) {
    node.send(peer, { type: 'heartbeat', term });
  }
}, 100);
resetTimer();
`;

/** What Raft adds to a solution of the election. */
const RAFT_PARTS = `// The store. It needs your variables term and leader.
// A new leader should claim its term:
// node.agree(\`the leader of term \${term}\`, node.id);
const storeValues = new Map();
const forwardedIds = new Set();
let appliedIndex = 0;

// Runs on the leader. Returns the result of applyEntry.
async function commitRequest(request) {
  // Append the entry to a log, and replicate it.
  // Apply it only when it is committed.
  // A log gets 400 entries: store each under its own key,
  // and go back by many when a follower rejects them.
  return applyEntry({ term, request });
}

// Every node calls this for each committed entry, in order.
function applyEntry(entry) {
  // The run fails if nodes differ about an entry.
  const fields = Object.values(entry.request ?? {});
  const what = fields.join(' ') || 'no-op';
  const place = \`entry \${++appliedIndex}\`;
  node.agree(place, \`\${what} of term \${entry.term}\`);
  if (!entry.request) return {};
  const { type, key, value, from, to } = entry.request;
  const held = storeValues.get(key);
  if (type !== 'write' && held === undefined) {
    return { code: 20 };
  }
  if (type === 'read') return { value: held };
  if (type === 'cas' && held !== from) return { code: 22 };
  storeValues.set(key, type === 'cas' ? to : value);
  return {};
}

// Error 11 means "not done, for sure".
// Error 13 means "perhaps done".
for (const type of ['read', 'write', 'cas']) {
  node.on(type, async ({ msg_id, ...request }) => {
    if (!leader) throw node.error(11, 'no leader');
    const { code, value } = await (leader === node.id
      ? commitRequest(request)
      : node.rpc(leader, { type: 'forward', request }));
    if (code) throw node.error(code);
    return { value };
  });
}

node.on('forward', ({ request, msg_id }, from) => {
  // The network may deliver it twice. It must not run twice.
  const id = \`\${from} \${msg_id}\`;
  if (forwardedIds.has(id) || leader !== node.id) {
    throw node.error(13, 'perhaps done');
  }
  forwardedIds.add(id);
  return commitRequest(request);
});
`;

export const raftFrom = (
  election: string,
): string => `// First comes the election of exercise 9, then a store.
// 1. Elect by votes, and let voters compare logs.
// 2. In commitRequest, add to a log and replicate it.
// 3. Call applyEntry for each committed entry.

${election.trimEnd()}

${RAFT_PARTS}`;

export const STARTERS: Record<ExerciseId, string> = {
  echo: `let last = null;
node.show(() => ({ last })); // Its card shows this.

node.on('echo', (body) => {
  last = body.echo;
  // Return the response here.
});
`,
  ids: `let count = 0;
node.show(() => ({ count })); // Its card shows this.

node.on('generate', () => {
  count++;
  return { id: \`\${node.id}-\${count}\` };
});
`,
  spread: `const seen = new Set();
let neighbours = [];
node.show(() => ({ seen })); // Its card shows this.

node.on('topology', ({ topology }) => {
  neighbours = topology[node.id];
});

node.on('broadcast', ({ message }, from) => {
  seen.add(message);
  // Tell the other nodes here.
});

node.on('read', () => ({ messages: [...seen] }));
`,
  broadcast: `const seen = new Set();
let neighbours = [];
node.show(() => ({ seen })); // Its card shows this.

node.on('topology', ({ topology }) => {
  neighbours = topology[node.id];
});

node.on('broadcast', ({ message }, from) => {
  if (seen.has(message)) return;
  seen.add(message);
  for (const peer of neighbours) {
    if (peer === from) continue;
    node.send(peer, { type: 'broadcast', message });
  }
});

node.on('read', () => ({ messages: [...seen] }));
`,
  thrift: `const seen = new Set();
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
  const body = { type: 'gossip', message };
  for (;;) {
    try {
      return await node.rpc(peer, body, 300);
    } catch {
      await sleep(100 * Math.random());
    }
  }
}
`,
  counter: `// So far, each node counts only the adds that it gets.
let sum = 0;
node.show(() => ({ sum })); // Its card shows this.

node.on('add', ({ delta }) => {
  sum += delta;
});

node.on('read', () => ({ value: sum }));

// You may need:
// node.send(to, { type, ... }), node.id, node.peers
// node.disk.set(key, value), node.disk.get(key)
// setInterval(() => { ... }, ms)
`,
  cas: `const key = 'sum';
let lastRead = 0;
node.show(() => ({ lastRead })); // Its card shows this.

async function readSum() {
  try {
    const ask = { type: 'read', key };
    const answer = await node.rpc('lin-kv', ask);
    lastRead = answer.value;
    return answer.value;
  } catch (error) {
    if (error.code === 20) return 0; // No value yet.
    throw error; // The client gets this error.
  }
}

node.on('add', async ({ delta }) => {
  const value = (await readSum()) + delta;
  await node.rpc('lin-kv', { type: 'write', key, value });
});

node.on('read', async () => ({ value: await readSum() }));
`,
  register: `const copies = node.disk.get('copies') ?? {};
node.show(() => ({ copies })); // Its card shows this.

// What a node does with its own replica.
const local = {
  get: ({ key }) => ({ copy: copies[key] }),
  put: ({ key, copy }) => {
    copies[key] = copy;
    node.disk.set('copies', copies);
  },
};
node.on('get', local.get);
node.on('put', local.put);

// Queries all nodes, also this one. Returns the responses
// of the first majority. It throws after a timeout.
function askMajority(body) {
  const half = node.ids.length / 2;
  return new Promise((resolve, reject) => {
    const answers = [local[body.type](body)];
    for (const peer of node.peers) {
      node.rpc(peer, body, 800).then((answer) => {
        answers.push(answer);
        if (answers.length > half) resolve(answers);
      }, reject);
    }
  });
}

node.on('write', async ({ key, value }) => {
  await askMajority({ type: 'put', key, copy: { value } });
});

node.on('read', async ({ key }) => {
  const answers = await askMajority({ type: 'get', key });
  const { copy } = answers[0]; // Which copy is the newest?
  if (!copy) throw node.error(20, 'no such key');
  return { value: copy.value };
});
`,
  election: ELECTION,
  raft: raftFrom(ELECTION),
  limiter: `// Each gateway has a bucket of its own.
let tokens = 5;
let refilledMs = Date.now();
node.show(() => ({ tokens: Math.floor(tokens) }));

node.on('take', () => {
  const ms = Date.now();
  tokens = Math.min(5, tokens + (ms - refilledMs) / 200);
  refilledMs = ms;
  if (tokens < 1) return { allowed: false };
  tokens--;
  return { allowed: true };
});
`,
  payment: `let lastOrder = 0;
node.show(() => ({ lastOrder })); // Its card shows this.

async function storedReceipt(key) {
  try {
    const ask = { type: 'read', key };
    return (await node.rpc('lin-kv', ask)).value;
  } catch (error) {
    if (error.code === 20) return null; // No value yet.
    throw error; // The client gets this error.
  }
}

node.on('pay', async ({ order, amount }) => {
  const known = await storedReceipt(order);
  if (known) return { receipt: known };
  lastOrder = order;
  const charge = { type: 'charge', order, amount };
  const { receipt } = await node.rpc('bank', charge);
  const entry = { key: order, value: receipt };
  await node.rpc('lin-kv', { type: 'write', ...entry });
  return { receipt };
});
`,
};
