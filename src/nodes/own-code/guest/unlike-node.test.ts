/** Code that would do something else in Node gets a warning with its line. */
import { expect, it } from 'vitest';
import { tried } from '../testing/programs';

function run(code: string): { printed: string[]; warnings: string[] } {
  const { printed, says, state } = tried(`\n${code}`);
  expect(says).toBe('');
  return { printed, warnings: state.durable.warnings.map(({ line, text }) => `${line}: ${text}`) };
}

it.each([
  ['[3, 1, 2].sort((a, b) => a > b)', '1,2,3', 'returns a boolean'],
  ['[3, 1, 2].toSorted((a, b) => a < b)', '3,2,1', 'returns a boolean'],
  ['new Uint8Array([3, 1, 2]).sort((a, b) => a > b)', '1,2,3', 'returns a boolean'],
  ['new Float64Array([3, 1, 2]).toSorted((a, b) => a > b)', '1,2,3', 'returns a boolean'],
  ['[3, 1, 2].sort((a, b) => (a > b ? 1 : 0))', '1,2,3', 'returns 0 for (a, b) but not'],
  [
    '[3, 1, 2].sort(function (a, b) { if (a < b) return -1; return 0; })',
    '3,1,2',
    'returns 0 for (a, b) but not',
  ],
  ['[3, 1, 2].sort((a, b) => { a - b; })', '3,1,2', 'returns undefined'],
  ['["n3", "n1"].sort((a, b) => a - b)', 'n3,n1', 'returns NaN'],
  ['[3, 1, 2].sort(() => -1)', '3,1,2', 'does not compare two items'],
])('%s', (code, order, mistake) => {
  expect(run(`console.log(${code}.join())`)).toEqual({
    printed: [order],
    warnings: [expect.stringContaining(`2: The comparator of the sort in line 2 ${mistake}`)],
  });
});

it.each([
  '(a, b) => a - b',
  '(a, b) => (a > b ? 1 : -1)',
  '(a, b) => (a > b) - (a < b)',
  '(a, b) => (a % 2) - (b % 2)',
  '(a, b) => String(a).localeCompare(b)',
  '(...two) => two[0] - two[1]',
  '() => Math.random() - 0.5',
])('%s is a comparator without a warning', (compare) => {
  expect(run(`[3, 1, 2, 3, Infinity, Infinity].sort(${compare})`).warnings).toEqual([]);
});

it('calls a comparator that has effects no more often than the sort does', () => {
  const code = 'let n = 0; [1, 2].sort(() => n++); [1, 2].sort(() => { console.log(n); return 0; })';
  expect(run(code).printed).toEqual(['1']);
});

it('leaves the steps of an event to many or long sorts', () => {
  const sorts = (times: number, length: number): string =>
    `const list = Array(${length}).fill(1); for (let i = 0; i < ${times}; i++) list.sort((a, b) => a - b)`;
  for (const code of [sorts(300, 300), sorts(1, 50_000)]) expect(run(code).warnings).toEqual([]);
});

it.each([
  ['setTimeout(() => console.log("fired"), Infinity)', 'Node fires it after 1 ms'],
  ['require("timers/promises").setTimeout(2 ** 31).then(console.log)', 'a delay of 2147483648 ms'],
  ['/(a)/.test("a") && RegExp.$1', 'no RegExp.$1'],
  ['process.version', 'no process.version'],
  ['require("buffer").kMaxLength > 1', 'no buffer.kMaxLength'],
  ['structuredClone({ state: new Proxy({}, {}) })', 'gets a Proxy'],
  ['Deno.stdout.writable.getWriter(); Deno.stdout.writable.getWriter()', 'has a writer already'],
])('%s', (code, text) => {
  const { printed, warnings } = run(code);
  expect([printed, warnings]).toEqual([[], [expect.stringContaining(text)]]);
  expect(warnings[0]).toMatch(/^2: .* in line 2\b/);
});

it('refresh starts a timer again', () => {
  const code = 'const t = setTimeout(() => console.log(Date.now()), 100); await sleep(60); t.refresh()';
  expect(run(code).printed).toEqual(['160']);
});

it('an error keeps its line when its stack has a head', () => {
  const { printed, says, state } = tried(`node.on('late', () => sleep(50));
    node.rpc('n2', { type: 'late' }, 1);
    const first = await node.rpc('n2', { type: 'late' }, 2).catch((error) => error);
    console.log(first.stack);
    if (node.id === 'n1') throw new Error(first.stack);`);
  expect(printed).toEqual(['NodeError: n2 did not answer in time\n    at node.js:3']);
  expect(says).toContain('stopped in line 5:');
  expect(state.durable.dropped).toMatchObject([{ line: 2 }]);
});
