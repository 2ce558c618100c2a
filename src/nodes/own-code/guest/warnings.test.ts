/** Values that JSON changes: the code runs as if it had written the changed value, and gets a warning. */
import { describe, expect, it } from 'vitest';
import { statesOf, tried } from '../testing/programs';

function outcomeOf(code: string, inputs: readonly string[] = []) {
  const { sim, says, printed } = tried(code, inputs);
  const warnings = statesOf(sim)[0].durable.warnings.map(({ text }) => text);
  return { says, printed, hash: sim.hashHex(), warnings };
}

const OBJECTS = [
  ['new RangeError("no")', '{}', 'an Error'],
  ['node.error(11, "no")', '{"name":"NodeError","code":11}', 'an Error'],
  ['new Uint8Array([1, 2])', '{"0":1,"1":2}', 'a typed array'],
  ['Buffer.from("a")', '{"type":"Buffer","data":[97]}', 'a typed array'],
  ['new ArrayBuffer(1)', '{}', 'an ArrayBuffer'],
  ['new DataView(new ArrayBuffer(1))', '{}', 'a DataView'],
  ['new WeakMap()', '{}', 'a WeakMap'],
  ['new WeakSet()', '{}', 'a WeakSet'],
  ['new Map().keys()', '{}', 'an iterator'],
  ['/a/', '{}', 'a RegExp'],
];
const KEPT_ON_DISK = [
  ['Infinity', 'null', 'Infinity'],
  ['-Infinity', 'null', '-Infinity'],
  ['NaN', 'null', 'NaN'],
  ['new Date(0)', '"1970-01-01T00:00:00.000Z"', 'a Date'],
];

describe.each([
  [
    'The message "x" in line 2',
    'node.on("x", show);\nnode.send(node.peers[0], { type: "x", all: [null, { v: VALUE }] })',
    [...OBJECTS, ...KEPT_ON_DISK],
  ],
  [
    'The message "x" in line 3',
    'node.on("x", show);\n\nawait node.rpc(node.peers[0], { type: "x", all: [null, { v: VALUE }] })',
    [...OBJECTS, ...KEPT_ON_DISK],
  ],
  [
    'The message "x_ok" from the handler in line 2',
    '\nnode.on("x", async () => ({ all: [null, { v: VALUE }] }));\nshow(await node.rpc(node.peers[0], { type: "x" }))',
    [...OBJECTS, ...KEPT_ON_DISK],
  ],
  [
    'The disk key "k" in line 2',
    '\nnode.disk.set("k", { all: [null, { v: VALUE }] }); show(node.disk.get("k"))',
    OBJECTS,
  ],
])('%s', (place, code, values) => {
  const run = (value: string) =>
    outcomeOf(`const show = ({ all }) => console.log(all[1].v); ${code.replace('VALUE', value)}`);

  it.each(values)('changes %s to %s', (value, json, what) => {
    const literal = run(json);
    expect(literal).toMatchObject({ says: '', printed: [json.replace(/^"|"$/g, '')], warnings: [] });
    expect(run(value)).toEqual({
      ...literal,
      warnings: [expect.stringContaining(`${place} has ${what} in the field "v". JSON `)],
    });
  });
});

it.each([
  [
    'node.on("x", (body) => console.log(body.all)); node.send(node.id, { type: "x", all: [1, undefined] })',
    '[1,null]',
    ['has undefined at index 1'],
  ],
  [
    'node.disk.set("k", 1); node.disk.set("k", () => 2); console.log(node.disk.get("k"))',
    'undefined',
    ['has a function as its value'],
  ],
  [
    'node.disk.set("k", { a: 1, f() {} }); console.log(node.disk.get("k"))',
    '{"a":1}',
    ['has a function in the field "f"'],
  ],
  [
    'node.on("x", (body) => console.log(body.all)); node.send(node.id, { type: "x", all: [() => 1] })',
    '[null]',
    ['has a function at index 0'],
  ],
  [
    'node.disk.set(new Date(1), 2); console.log(node.disk.get(new Date(5)))',
    '2',
    ['key in line 1 is a date'],
  ],
  [
    'node.disk.set(["a", {}], 2); console.log(node.disk.get(["a", { b: 1 }]))',
    '2',
    ['key in line 1 is an object'],
  ],
  ['node.disk.set({ a: 1 }, 2); console.log(node.disk.get({ b: 1 }))', '2', ['key in line 1 is an object']],
  [
    'node.disk.set("k", [/a/, Infinity, new Date(5)]); const [a, b, c] = node.disk.get("k"); console.log(a, b, +c)',
    '{} Infinity 5',
    ['has a RegExp at index 0'],
  ],
  ['node.disk.set("k", [new Date(0), NaN]); console.log(JSON.stringify([/a/, NaN]))', '[{},null]', []],
])('%s prints %s', (code, line, warnings) => {
  expect(outcomeOf(code)).toMatchObject({
    says: '',
    printed: [line],
    warnings: warnings.map((text): unknown => expect.stringContaining(text)),
  });
});

it('warns once for a line, whatever the field and also after a crash', () => {
  const code = `node.on('x', () => {});
    setInterval(() => node.send('n2', { type: 'x', [Date.now()]: NaN }), 100);`;
  expect(outcomeOf(code, ['1s..2s crash n1']).warnings).toHaveLength(1);
});

it('keeps five warnings, and counts none towards the limit of effects', () => {
  const code = `${'node.disk.set(1, /a/);\n'.repeat(10)}for (let i = 10; i < 2000; i++) node.disk.set(1, i);`;
  const { says, warnings } = outcomeOf(code);
  expect([says, warnings.length]).toEqual(['', 5]);
});
