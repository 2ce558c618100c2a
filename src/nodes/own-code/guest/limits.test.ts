import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { labRevision } from '../../../scenario/formats/revision';
import { checkScenario } from '../../../scenario/formats/scenarios/schema';
import { tried, twoNodes } from '../testing/programs';
import { GUEST_REVISION, isLongerThan } from './program';
import { tools } from './tools';

const STEPS = 'n1 did not come to an end after 2 million steps.';
const MEMORY = 'n1 needs more than 16 MB of memory.';

it.each([
  ['for (;;) {}', STEPS],
  ['for (;;) try { for (;;) {} } catch {}', STEPS],
  ['for (;;) await 0', STEPS],
  ['/(a+)+b/.test("a".repeat(50))', STEPS],
  ['const all = []; for (;;) all.push(new Array(1e5).fill(1))', MEMORY],
  ['const all = []; for (;;) try { all.push(new ArrayBuffer(1e6)) } catch {}', MEMORY],
  ['try { globalThis.kept = new ArrayBuffer(2e7) } catch {}', MEMORY],
  ['try { new ArrayBuffer(3e7) } catch {}', MEMORY],
  ['try { new ArrayBuffer(1e9) } catch {}', MEMORY],
  ['Error.prepareStackTrace = null; try { "x".repeat(5e8) } catch {}', MEMORY],
  ['const all = []; setInterval(() => all.push(new ArrayBuffer(1e6)), 10)', MEMORY],
  ['const f = () => f() + 1; f()', 'n1 stopped in line 2: RangeError: Maximum call stack size exceeded.'],
  ['JSON.parse("[".repeat(1e5))', 'stack'],
  ['for (;;) try { node.send("n2", { type: "x" }) } catch {}', 'n1 did more than 2,000 things in one event.'],
  ['for (let i = 0; i < 20; i++) node.disk.set(i, "x".repeat(6e4))', 'more than 1 MB in one event.'],
  ['node.send("n2", { type: "x", text: "é".repeat(4e4) })', 'n1 sent a message of more than 64 KB.'],
  ['const text = "x".repeat(9e5); setInterval(() => node.disk.set(1, text), 1)', 'the limit of 64 MB'],
  ['setInterval(() => { for (let i = 0; i < 9e5; i++); }, 1)', 'the limit of 200 million steps'],
  ['ehco.length', 'n1 stopped in line 2: ReferenceError: ehco is not defined.'],
  ['if(node) new Set().push(1)', 'not a function. Check what this line calls: Set, push.'],
  ['node.reply({})', 'There is no node.reply: a handler responds with the object that it returns.'],
  ['node.handle("x")', 'There is no node.handle. Its functions are on, send'],
  ['{ const node = {}; node.on("x") }', 'its own variable called node'],
  ['class A { @logged f() {} }', 'A node has no decorators'],
  ['fetch("/")', 'fetch is not defined. Use node.send or node.rpc.'],
  ['new Intl.Collator()', 'A node has no Intl.'],
  ['crypto.subtle.digest("SHA-1")', 'line 2: TypeError: A node has no crypto.subtle.digest.'],
  ['require("crypto").createHash("md5")', 'A node has no crypto.createHash.'],
  ['Deno.stdout; Deno.readTextFile("a")', 'A node has no Deno.readTextFile.'],
  ['performance.timerify(sleep)', 'A node has no performance.timerify'],
  ['new Buffer("a")', 'A node has no new Buffer(text)'],
  ['(1).toLocaleString("de")', 'A node has no Intl, which toLocaleString needs for "de".'],
  ['try { process.exit(3) } catch {}', 'line 2: the program has ended itself with the exit code 3.'],
  ['require("readline"); console.log("hi")', 'Standard output is for messages, and "hi" is no JSON.'],
  ['Promise.any([(async () => null.x)()])', 'line 2: TypeError'],
  ['node.disk.set("n", 1n)', 'Use String(value) or Number(value).'],
  [
    'setInterval(() => { for (let i = 0; i < 999; i++) node.disk.set(1, i); }, 1)',
    'n1 wrote to its disk again',
  ],
  ['let count: number = 0', 'If this is TypeScript, choose that language'],
  ['count = 1', 'n1 stopped in line 2: ReferenceError: count is not defined.'],
  ['(async () => { await sleep(5); null.x })()', 'n1 stopped in line 2: TypeError'],
  ['Promise.reject({ code: 5 })', 'n1 stopped: {"code":5}.'],
  ['queueMicrotask(() => null.x)', 'n1 stopped in line 2: TypeError'],
  ['throw Object.create(null)', 'n1 stopped: {}.'],
  ['console.log(“hi”)', 'This line has curly quotes.'],
  ['const b = ;', 'n1 stopped in line 2: SyntaxError'],
  ['if (node) {', 'n1 stopped in line 2: SyntaxError: the brackets do not match'],
  ['import net from "net"', 'line 2: Error: There is no module "net"'],
  ['import { a } from "./a.js"', 'There is no module "./a.js": this code is one file.'],
  ['export * from "events"', 'line 2: SyntaxError: a node is one file'],
  ['await import("net")', 'There is no module "net"'],
  ['require("net")', 'line 2: Error: There is no module "net"'],
  ['node.send("n2", { type: "x" })', 'n2 stopped: no handler for "x" from n1.'],
  ['node.on("x", () => {}); node.on("x", () => {})', 'line 2: TypeError: "x" has a handler already'],
  ['node.send("n2", { type: "x", deep: { seen: new Set() } })', 'line 2: TypeError: The field seen is a Set'],
  [
    'node.on("x", () => ({ all: new Map() })); node.rpc("n1", { type: "x" })',
    'line 2: TypeError: The field all is a Map',
  ],
  ['node.disk.set("seen", new Set())', 'line 2: TypeError: The value is a Set, and the disk holds JSON'],
  ['node.send("n9", { type: "x" })', 'n1 sent a message to "n9", and there is no such node.'],
  ['node.send("nodes", { type: "x" })', 'there is no such node.'],
  ['node.send(undefined, { type: "x" })', 'line 2: TypeError: The receiver must be a name'],
  ['node.send("n2")', 'line 2: TypeError: A message needs a type'],
  ['node.send("n2", { type: "x", toJSON: () => 5 })', 'line 2: TypeError: A message must be an object.'],
  ['setTimeout(5)', 'line 2: TypeError: A timer needs a function'],
])('%s ends with a sentence, and the next program runs', (code, sentence) => {
  expect(tried(`if (node.id !== 'n1') return;\n${code}`).says).toContain(sentence);
  expect(tried('console.log(new ArrayBuffer(15e6).byteLength)')).toMatchObject({
    says: '',
    printed: ['15000000'],
  });
});

it.each([
  ['```js\nconsole.log(1);\n```', 1],
  ['\n```\nconsole.log(`a ${1}`);\n```', 2],
  ['Here is the code:\n```js\nconsole.log(1);\n```', 2],
])('names the Markdown fence in %j', (source, line) => {
  for (const language of ['js', 'ts'] as const)
    expect(tried({ ...twoNodes(''), programs: { main: { language, source } } }).says).toContain(
      `line ${line}: this line is a Markdown fence.`,
    );
});

it.each(['while (node) {}', 'for (let i = 0; i < 9; i--) [i].map(String);'])(
  'names the line of the endless loop %s',
  (loop) => {
    const { bug } = tried(`const f = async () => {\n  node.role('a');\n  ${loop}\n};\nf();`).state;
    expect(bug).toEqual({ says: `${STEPS} Is there a loop that never waits?`, line: 3 });
  },
);

it('code that replaces what the prelude uses cannot make the engine fail', () => {
  const names =
    'String Number Object Array Promise Error Map.prototype.get Map.prototype.set String.prototype.slice Array.prototype.map Object.prototype.toJSON';
  const uses = `node.on('x', () => ({})); setTimeout(() => { node.role(1); node.agree({}, {}); node.disk.set(1, {}); console.log({}); node.rpc('n2', { type: 'x' }) }, 1);`;
  for (const name of names.split(' '))
    for (const value of ['null', '() => "\\ns\\t1\\t\\\\\\t\\n\\nt"', '() => { throw 1 }'])
      expect(tried(`${uses} ${name} = ${value};`).says).toMatch(/^(n[12] [^\n]+[.?])?$/);
});

it('refuses code of more than 1 MB, a missing program and too many nodes', () => {
  expect(() => tried(`// ${'é'.repeat(500_000)}`)).toThrow('The code of n1 has more than 1 MB');
  const scenario = twoNodes('');
  expect(() => tried({ ...scenario, programs: {} })).toThrow('n1 runs the program main');
  const nodes = Array.from({ length: 33 }, (_, i) => ({ ...scenario.nodes[0], id: `n${i + 1}` }));
  expect(() => tried({ ...scenario, nodes })).toThrow('At most 32 nodes');
  expect(tried({ ...scenario, nodes: nodes.slice(0, 32) }).says).toBe('');
  expect(checkScenario(scenario)).toEqual({ ok: true, value: scenario });
});

it('counts bytes as UTF-8 does', () => {
  const text = 'aé€😀';
  expect([9, 10].map((bytes) => isLongerThan(text, bytes))).toEqual([true, false]);
});

it('the revision changes with the source and with the file of QuickJS', () => {
  const [a, b] = ['1', '2'].map((source) => labRevision({ scenario: twoNodes(source), invariants: [] }));
  expect(a).not.toBe(b);
  expect(
    createHash('sha256')
      .update(tools.wasm?.() ?? '')
      .digest('hex')
      .slice(0, 8),
  ).toBe(GUEST_REVISION[1]);
});
