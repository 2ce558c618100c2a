/** Programs that only a long run or a burst tells apart. */
import type { ExerciseId } from '../shared/titles';
import { rightSolution } from './solutions';

const KV = "const kv = (body) => node.rpc('lin-kv', body);\n";

const blockOfIds = (size: number): string => `const base = node.disk.get('next') ?? 0;
node.disk.set('next', base + ${size});
let count = 0;
node.on('generate', () => ({ id: node.id + '-' + (base + count++) }));`;

/** @param isOver an expression that says when a stored `value` no longer counts */
const paymentUntil = (isOver: string): string => `${KV}node.on('pay', async ({ order, amount }) => {
  const claim = { at: Date.now() };
  try {
    await kv({ type: 'cas', key: order, from: null, to: claim, create_if_not_exists: true });
  } catch (error) {
    if (error.code !== 22) throw error;
    const { value } = await kv({ type: 'read', key: order });
    const age = Date.now() - value.at;
    if (${isOver}) await kv({ type: 'cas', key: order, from: value, to: claim }).catch(() => { throw node.error(11); });
    else if (value.receipt) return { receipt: value.receipt };
    else throw node.error(11);
  }
  const { receipt } = await node.rpc('bank', { type: 'charge', order, amount });
  await kv({ type: 'write', key: order, value: { receipt, at: Date.now() } });
  return { receipt };
});`;

const broadcastWith = (tries: string, waitMs: string, keep = ''): string => `const seen = new Set();
async function tell(peer, message) {
  for (let tries = 0; ${tries}; tries++) {
    try { return await node.rpc(peer, { type: 'tell', message }, 500); } catch { await sleep(${waitMs}); }
  }
}
node.on('broadcast', ({ message }) => {
  seen.add(message);
  for (const peer of node.peers) tell(peer, message);
  return {};
});
node.on('tell', ({ message }) => { seen.add(message); return {}; });
node.on('read', () => ({ messages: [...seen]${keep} }));`;

export const LONG_BUGS: readonly { name: string; exercise: ExerciseId; source: string; says: RegExp }[] = [
  { name: 'a block of 10,000 ids', exercise: 'ids', source: blockOfIds(10_000), says: /had given it/ },
  {
    name: 'a claim that expires after 30 s',
    exercise: 'payment',
    source: paymentUntil('!value.receipt && age > 30000'),
    says: /charged order \d+ twice/,
  },
  {
    name: 'a receipt that expires after a day',
    exercise: 'payment',
    source: `setInterval(() => {}, 100);\n${paymentUntil('value.receipt && age > 86400000')}`,
    says: /charged order \d+ twice/,
  },
  {
    name: 'versions that are compared as texts of two digits',
    exercise: 'register',
    source: rightSolution('register').source.replace(
      'a.version > b.version',
      "`${a.version}`.padStart(2, '0') > `${b.version}`.padStart(2, '0')",
    ),
    says: /had acknowledged the write of the newer/,
  },
  {
    name: 'retries that end after 30 s',
    exercise: 'broadcast',
    source: broadcastWith('tries < 30', '500'),
    says: /lacks the value/,
  },
  {
    name: 'a read of the last 1,000 values',
    exercise: 'broadcast',
    source: broadcastWith('true', '500', '.slice(-1000)'),
    says: /lacks the value/,
  },
];

/** Right programs that a long run could fail unfairly. */
export const SLOW_BUT_RIGHT: readonly { name: string; exercise: ExerciseId; source: string }[] = [
  {
    name: 'a backoff without a cap',
    exercise: 'broadcast',
    source: broadcastWith('true', 'tries < 20 ? 0 : 100 * 2 ** (tries - 20)'),
  },
  { name: 'claims that never expire', exercise: 'payment', source: paymentUntil('false') },
];
