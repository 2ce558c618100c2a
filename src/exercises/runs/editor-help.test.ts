import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { loadLanguages } from '../../nodes/languages';
import { tried, twoNodes } from '../../nodes/own-code/testing/programs';
import type { Program } from '../../scenario/system/types';
import { membersOf, syntaxMarkOf } from './editor-help';
import { STARTERS } from '../shared/starters';
import { STORES } from '../shared/stores';
import { UNUSUAL, WRONG } from '../testing/others';

type Language = Program['language'];
const BOTH = ['js', 'ts'] as const;
const SOLUTIONS = 'src/exercises/testing/solutions';

beforeAll(() => loadLanguages(BOTH));

/** `«` and `»` stand around the marked token, and `^` where the fix inserts its word. */
function marked(text: string, language: Language): { shown: string; says: string } {
  const source = text.replace(/[«»^]/g, '');
  const mark = syntaxMarkOf({ language, source });
  if (!mark) return { shown: source, says: '' };
  const { from, to, says, fix } = mark;
  const shown = `${source.slice(0, from)}«${source.slice(from, to)}»${source.slice(to)}`;
  return { shown: fix ? `${shown.slice(0, fix.from)}^${shown.slice(fix.from)}` : shown, says };
}

it('marks nothing in starters, solutions and stores, in either language', () => {
  const sources = [
    ...Object.values({ ...STARTERS, ...STORES }),
    ...readdirSync(SOLUTIONS).map((name) => readFileSync(`${SOLUTIONS}/${name}`, 'utf8')),
    ...[...UNUSUAL, ...WRONG].map(([, , source]) => source),
  ];
  const marks = BOTH.flatMap((language) =>
    sources.flatMap((source) => syntaxMarkOf({ language, source }) ?? []),
  );
  expect(marks).toEqual([]);
});

it.each<[Language, string]>([
  ['js', '#!/usr/bin/env node\nimport a, { b as c } from "events";\nexport const d = await sleep(1);'],
  ['js', 'for await (const line of console) if (import.meta.main) return;'],
  ['js', 'function f(a) { return [a.await, { await: 1 }, "await x", /await x/] } // await x'],
  ['js', 'function f() { const await = (x) => x; return await (1) }'],
  ['js', 'process.stdin; with (Math) 010'],
  [
    'ts',
    'import type { A } from "a";\nenum E { B }\nconst f = async <T,>(a: T): Promise<T> => (await a) satisfies T;',
  ],
  ['ts', 'abstract class A<in out T> { declare b: `${1}`; constructor(private c?: T) {} }'],
])('marks nothing in valid %s: %s', (language, source) => {
  expect(syntaxMarkOf({ language, source })).toBeNull();
});

it.each([
  ['const a = «;»', '`;` cannot stand here'],
  ['f("€€€", a «b»)', '`b` is not expected here. Is a comma'],
  ['f({\n  a: 1\n  «b»: 2,\n})', '`b` is not expected here'],
  ['import a from "events"; f(a «a»); f(a)', '`a` is not expected here'],
  ["node.on('a', async (body) => {\n  const b = «;»\n});", '`;` cannot stand here'],
  ['let a = 1;\nlet «a» = 2;', '`a` is declared twice'],
  ["f(«'abc);»\ng();", 'This string has no closing quote.'],
  ["f('a, 'b«');»\ng('c');", 'lacks a quote'],
  ['class A { f() { this.«#a» } }', 'declares no `#a`'],
  ['f(«/»(/)', 'This regular expression is invalid'],
  ['const a«;»', 'needs `=` and a value'],
  ['if (a) {}; «else» {}', 'follows no `if`'],
  ['const a «=»\n// more\n', 'ends in the middle of a statement'],
  ['f(`${a}}`, /[(]/, ")"); // )\nif (a) «{»\n  b();', 'the `{` in line 2 has no `}`'],
  ['f(() => {\n  if (a) «{»\n    b();\n});', 'the `{` in line 2 has no `}`'],
  ['f(() => {\n  g(a«;»\n});', 'the `(` in line 2 has no `)`'],
  ['f(() => {\n  g(a)«)»;\n});', 'this `)` is one too many'],
  ['f();\n«}»\ng();', 'this `}` closes nothing'],
])('marks and explains %j, in both languages', (text, says) => {
  for (const language of BOTH)
    expect(marked(text, language)).toEqual({ shown: text, says: expect.stringContaining(says) as string });
});

it('finds an error inside typed arrow functions', () => {
  const text = 'f((a: A): void => {\n  const g = <B,>(b: B) => {\n    h(a «b»);\n  };\n});';
  expect(marked(text, 'ts').shown).toBe(text);
});

it('gives the advice of a check', () => {
  expect(marked('let a: number = 1', 'js').says).toContain('If this is TypeScript');
  expect(marked('f(“a”)', 'js').says).toContain('curly quotes');
});

const IN_LINE_1 = 'add it to the function that starts in line 1.';

it.each<[text: string, says: string, only?: Language]>([
  ["node.on('a', ^({ b }) => {\n  const c = «await» f();\n});", IN_LINE_1],
  ['f(^a => «await» a)', IN_LINE_1],
  ['f(^function (a = g()) {\n  if (a) { try { «await» (a) } catch (e) {} }\n})', IN_LINE_1],
  ['^function* f() {\n  for «await» (const a of b);\n}', IN_LINE_1],
  [
    'export ^function f() {\n  const g = () => 1, h = a => { ")" };\n  return `${«await» g()}`;\n}',
    IN_LINE_1,
  ],
  ['f({ ^a() { «await»\n b } })', IN_LINE_1],
  ['class A {\n  a() {}\n  static ^#b(c) { «await» [c] }\n}', 'starts in line 3.'],
  ['f(async () => {\n  await a;\n  b.forEach(^(c) => { «await» c });\n})', '`forEach` does not wait'],
  ['await Promise.all(a.map(^(b) => «await» b))', 'with `Promise.all`'],
  ['a.filter((b) => «await» b)', 'use a `for…of` loop'],
  ['function f() { class A { constructor() { «await» a } } }', 'a constructor, getter'],
  ['const f = ^<T,>(a: T, b: () => void): Promise<{ c: T }> => { «await» (a as T); }', IN_LINE_1, 'ts'],
  ['class A { private ^f<T>(a: T): void { const b: T = «await» a; } }', IN_LINE_1, 'ts'],
])('explains the missing async in %j', (text, ending, only) => {
  for (const language of only ? [only] : BOTH) {
    const { shown, says } = marked(text, language);
    expect(shown).toBe(text);
    expect(says).toMatch(/^`await` needs `async`: /);
    expect(says).toContain(ending);
  }
});

it.each(['await sleep(1)', 'await (sleep(1))', 'for await (const a of []);'])(
  'a run stops with the sentence of the editor: %s',
  (statement) => {
    const source = `function f() {\n  ${statement}\n}\nf();`;
    for (const language of BOTH)
      expect(tried(twoNodes(source, language)).says).toBe(
        `n1 stopped in line 2: \`await\` needs \`async\`: ${IN_LINE_1}`,
      );
  },
);

it('lists what the guest has, also of built-ins that are linked on demand', () => {
  expect(membersOf('JSON')).toEqual(expect.arrayContaining(['parse', 'stringify']));
  expect(membersOf('Promise')).toContain('allSettled');
  expect(membersOf('Promise')).not.toContain('prototype');
  expect(membersOf('Buffer')).toContain('from');
  expect(membersOf('globalThis')).toEqual(expect.arrayContaining(['Math', 'sleep']));
  expect(['Intl', 'document.body', 'while', 'f()'].flatMap(membersOf)).toEqual([]);
});
