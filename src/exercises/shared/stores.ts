/** Maelstrom's services, and a bank, as programs for own nodes. */
import { BANK } from '../../nodes/own-code/messages';
import type { WorkloadName } from '../../nodes/own-code/shared/rules';

/** Linearizable. Its text is part of the revision of stored runs. Keys and values are any JSON, and the order of fields does not count. */
const LIN_KV = `const sorted = (_, v) =>
  v?.constructor === Object ? Object.fromEntries(Object.keys(v).sort().map((k) => [k, v[k]])) : v;
const text = (value) => JSON.stringify(value ?? null, sorted);
const set = (key, value) => void node.disk.set(text(key), value ?? null);
function get(key, otherwise) {
  const value = node.disk.get(text(key));
  if (value !== undefined) return value;
  if (otherwise === undefined) throw node.error(20, 'no such key');
  return otherwise;
}
node.on('read', ({ key }) => ({ value: get(key) }));
node.on('write', ({ key, value }) => set(key, value));
node.on('cas', ({ key, from = null, to, create_if_not_exists }) => {
  if (text(get(key, create_if_not_exists ? from : undefined)) !== text(from)) throw node.error(22, 'another value');
  set(key, to);
});
`;

/** `after` gives the value of a key after a request, from the value before. Both are JSON, or undefined for none. */
const REQUESTS = `const sorted = (_, v) =>
  v?.constructor === Object ? Object.fromEntries(Object.keys(v).sort().map((k) => [k, v[k]])) : v;
const text = (value) => JSON.stringify(value ?? null, sorted);
function after({ type, value, from, to, create_if_not_exists }, before) {
  if (type === 'write') return text(value);
  if (before === undefined && !(type === 'cas' && create_if_not_exists)) throw node.error(20, 'no such key');
  if (type === 'read') return before;
  if (before !== undefined && before !== text(from)) throw node.error(22, 'another value');
  return text(to);
}
for (const type of ['read', 'write', 'cas'])
  node.on(type, (body, client) => {
    const value = serve(text(body.key), body, client);
    return type === 'read' ? { value: JSON.parse(value) } : {};
  });
`;

/**
 * Sequentially consistent. A request meets a random version between the last that its client has met and the newest.
 * Only when it would change that version does it take place at the newest. So a `cas` from a value to itself proves
 * nothing, and a write of a new value makes later reads fresh.
 */
const SEQ_KV = `${REQUESTS}const changes = [];
const versions = new Map();
function valueAt(version, key) {
  const next = changes.slice(version).find((change) => change.key === key);
  const value = node.disk.get(key);
  return next ? next.before : value === undefined ? value : text(value);
}
function serve(key, body, client) {
  const oldest = Math.max(versions.get(client) ?? 0, changes.length - 31);
  const version = oldest + Math.floor(Math.random() * (changes.length - oldest + 1));
  versions.set(client, version);
  const old = valueAt(version, key);
  if (after(body, old) === old) return old;
  versions.set(client, changes.length);
  const before = valueAt(changes.length, key);
  const value = after(body, before);
  node.disk.set(key, JSON.parse(value));
  versions.set(client, changes.push({ key, before }));
}
`;

/** Last write wins. A request meets one of five replicas, whose clocks differ. A write reaches the others in 200 ms. */
const LWW_KV = `${REQUESTS}const clocks = Array.from({ length: 5 }, () => 20 * Math.random());
function serve(key, body) {
  const [replica, now] = [Math.floor(Math.random() * clocks.length), Date.now()];
  const writes = node.disk.get(key) ?? [];
  const value = after(body, writes.findLast(({ arrives }) => arrives[replica] <= now)?.value);
  if (body.type === 'read') return value;
  const arrives = clocks.map((_, other) => now + (other === replica ? 0 : Math.ceil(200 * Math.random())));
  writes.push({ value, stamp: now + clocks[replica], arrives });
  writes.sort((a, b) => a.stamp - b.stamp);
  node.disk.set(key, writes.slice(Math.max(0, writes.findLastIndex((one) => Math.max(...one.arrives) <= now))));
}
`;

/** Timestamps that only grow. */
const LIN_TSO = `node.on('ts', () => {
  const ts = node.disk.get('next') ?? 0;
  node.disk.set('next', ts + 1);
  return { ts };
});
`;

export const STORES: Readonly<Record<string, string>> = {
  'lin-kv': LIN_KV,
  'seq-kv': SEQ_KV,
  'lww-kv': LWW_KV,
  'lin-tso': LIN_TSO,
};

/** It takes the money at once, and answers after 200 ms. A message that the network repeats is one charge. */
const CHARGING = `let charges = 0;
node.show(() => ({ charges }));
node.on('charge', async ({ order, amount, msg_id }, from) => {
  if (!Number.isInteger(order)) throw node.error(12, 'a charge needs the order');
  const all = node.disk.get('order ' + order) ?? [];
  const call = from + ' ' + msg_id;
  if (!all.some((one) => one.call === call)) {
    all.push({ call, amount, receipt: 'r' + Math.floor(10000 + 90000 * Math.random()) });
    node.disk.set('order ' + order, all);
    charges++;
  }
  await sleep(200);
  return { receipt: all.find((one) => one.call === call).receipt };
});
`;

/** The programs beside the nodes, for the workloads that have their own. */
export const STORES_OF: Partial<Record<WorkloadName, Readonly<Record<string, string>>>> = {
  'rate-limit': { 'lin-kv': `${LIN_KV}node.on('time', () => ({ ms: Date.now() }));\n` },
  payment: { [BANK]: CHARGING, 'lin-kv': LIN_KV },
};
