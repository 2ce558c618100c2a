import { CompletionContext } from '@codemirror/autocomplete';
import { javascriptLanguage, typescriptLanguage } from '@codemirror/lang-javascript';
import { EditorState } from '@codemirror/state';
import { expect, it } from 'vitest';
import { fitOf } from '../../../../exercises/shared/fitting';
import { exercises } from '../../../../exercises/shared/list';
import { messagesOfTask } from './messages';
import { complete } from './source';

const GLOBALS: Partial<Record<string, string[]>> = {
  Math: ['abs', 'acos', 'floor', 'random'],
  globalThis: ['Map', 'Math', 'node'],
};

/** The labels by their rank, for the cursor at `|`. */
async function offered(
  id: string,
  text: string,
  grammar = javascriptLanguage,
  explicit = true,
): Promise<string> {
  const state = EditorState.create({ doc: text.replace('|', ''), extensions: grammar });
  const context = new CompletionContext(state, text.indexOf('|'), explicit);
  const [exercise] = exercises.filter((one) => one.id === id);
  const result = await complete(context, exercise, (path) => Promise.resolve(GLOBALS[path] ?? []));
  const ranked = [...(result?.options ?? [])].sort((a, b) => (b.boost ?? 0) - (a.boost ?? 0));
  return ranked.map(({ label }) => label).join(' ');
}

const PAY = 'order amount msg_id type';
const CHARGE = "node.rpc('bank', { type: 'charge' })";
const GOSSIP = "node.send(peer, { type: 'gossip', values, hops: 1 });";

it.each([
  ['payment', "node.on('pay', (body) => { body.| })", PAY],
  ['payment', "node.on('pay', async function (m, from) {\n  m?.|\n  return {};\n})", PAY],
  ['payment', "node.on('pay', m => { const n = m; f(() => n.or|) })", PAY],
  ['payment', "function pay(m) { m.| }\nnode.on('pay', pay);", PAY],
  ['payment', "node.on('pay', (m, from) => from.|)", ''],
  ['payment', "node.on('pay', (m) => list.map((m) => m.|))", ''],
  ['payment', "node.on('pay', ({ order, a| }) => {})", 'amount msg_id type'],
  ['payment', "node.on('pay', async ({ | }) => {})", PAY],
  ['payment', "node.on('pay', ({ o| }))", PAY],
  ['payment', "node.on('pay', (body) => { const { | } = body; })", PAY],
  ['cas', "node.on('read', (body) => kv({ type: 'read', key: body.| }))", 'msg_id type'],
  ['spread', `node.on('gossip', (body) => body.|); ${GOSSIP}`, 'values hops msg_id type'],

  ['payment', `(await ${CHARGE}).|`, 'receipt'],
  ['payment', `const r = await ${CHARGE}.catch(() => null); r.|`, 'receipt'],
  ['payment', `let r; try { r = await ${CHARGE}; } catch {} r.|`, 'receipt'],
  ['payment', `const { | } = await ${CHARGE};`, 'receipt'],
  ['payment', `${CHARGE}.then((r) => r.|)`, 'receipt'],
  ['payment', `const r = ${CHARGE}; r.|`, ''],
  ['payment', "const r = await kv({ type: 'read', key }); r.|", 'value'],
  [
    'raft',
    "node.on('vote', () => { return { granted }; }); (await node.rpc(p, { type: 'vote' })).|",
    'granted',
  ],
  ['echo', 'let a = b, b = a; a.|', ''],

  ['echo', 'try {} catch (e) { if (e.|) {} }', 'code message'],
  ['echo', 'try {} catch ({ | }) {}', 'code message'],
  ['echo', 'f().catch((why) => why.|)', 'code message'],

  ['echo', 'Math.|', 'floor random abs acos'],
  ['echo', 'const Math = 1; Math.|', ''],
  ['echo', 'Ma|', 'Math.random Map Math'],
  ['echo', 'node.pe|', 'node.peers'],
  ['echo', 'node.disk.|', 'node.disk.set node.disk.get node.disk.delete'],
  ['echo', 'f(...node.pe|)', 'node.peers'],
  ['echo', 'a.node.|', ''],
  ['echo', '// node.|', ''],
  ['echo', 'const sl|', ''],

  ['payment', "node.on('|')", 'pay'],
  ['payment', "node.on('p|", 'pay'],
  ['spread', `node.on('read', f); node.on("g|", f); ${GOSSIP}`, 'broadcast topology gossip read'],
  ['payment', "node.on('pay', f); node.on('|')", 'pay'],
  ['payment', "node.rpc('|')", 'bank lin-kv n1 n2 n3'],
  ['payment', "node.rpc('bank'|)", ''],
  ['payment', "node.rpc('bank', { type: 'c|' })", 'charge'],
  ['limiter', "const KV = 'lin-kv'; node.rpc(KV, { type: '|' })", 'read write cas time'],
  ['echo', "node.on('ping', f); node.send(peer, { type: '|' })", 'echo ping'],
  ['echo', "f({ kind: '|' })", ''],

  ['cas', "node.rpc('lin-kv', { | })", 'type'],
  ['cas', "node.rpc('lin-kv', { type: 'cas', key: 1, f| })", 'from to create_if_not_exists'],
  ['cas', "node.rpc('lin-kv', { type: 'cas', key: sle| })", 'sleep'],
  ['raft', "node.on('vote', ({ term }) => {}); node.rpc(p, { type: 'vote', | })", 'term'],
  ['election', "node.on('leader', () => ({ term, | }))", 'leader'],
  ['election', "node.on('leader', () => {\n  return { | }\n})", 'term leader'],
  ['election', "node.on('leader', () => {\n  return { t| };\n})", 'term leader'],
  ['election', "node.on('leader', () => f(() => ({ | })))", ''],
])('%s: %j', async (id, text, labels) => {
  for (const grammar of [javascriptLanguage, typescriptLanguage])
    expect(await offered(id, text, grammar)).toBe(labels);
});

it('sees through the syntax of TypeScript', async () => {
  const typed = (text: string): Promise<string> => offered('payment', text, typescriptLanguage);
  expect(await typed("node.on<Pay>('pay', (body: Pay): void => { body.| })")).toBe(PAY);
  expect(await typed(`const r: R = (await ${CHARGE}) as R; r!.|`)).toBe('receipt');
});

it('opens by itself after a dot, a quote or a letter, and not where Enter is to break the line', async () => {
  const typed = (text: string): Promise<string> => offered('echo', text, javascriptLanguage, false);
  expect(await typed("node.on('echo', (body) => body.|)")).toContain('echo');
  expect(await typed("node.on('|')")).toBe('echo');
  expect(await typed("node.on('echo', () => ({ e| }))")).toBe('echo');
  expect(await typed("node.on('echo', () => ({|}))")).toBe('');
});

it.each(exercises)('reads the type and the receiver of each message of $id', (exercise) => {
  const messages = messagesOfTask(exercise);
  expect(messages.filter(({ type }) => !type)).toEqual([]);
  expect(new Set(messages.map(({ store }) => store))).toEqual(new Set(['', ...fitOf(exercise).stores]));
});
