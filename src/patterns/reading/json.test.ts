// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readJson } from './json';

function valueOf(text: string): unknown {
  const read = readJson(text);
  if (!read.ok) throw new Error(read.problem);
  return read.value.value;
}

function problemOf(text: string): string {
  const read = readJson(text);
  if (read.ok) throw new Error('It was taken.');
  return read.problem;
}

describe('JSON', () => {
  it('is read as every other program reads it', async () => {
    await fc.assert(
      fc.property(fc.json({ depthSize: 'medium' }), fc.nat(4), (text, indent) => {
        const value: unknown = JSON.parse(text);
        expect(valueOf(text)).toEqual(value);
        expect(valueOf(JSON.stringify(value, null, indent))).toEqual(value);
      }),
      { seed: 1 },
    );
  });

  it('has texts of any signs, and fields of any name', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 20 }), (text) => {
        const own = JSON.parse(`{${JSON.stringify(text)}:1}`) as unknown;
        expect(valueOf(JSON.stringify([text, own]))).toEqual([text, own]);
      }),
      { seed: 1, numRuns: 50 },
    );
    const proto = valueOf('{"__proto__": {"polluted": true}}') as object;
    expect(Object.keys(proto)).toEqual(['__proto__']);
    expect(Object.getPrototypeOf(proto)).toBe(Object.prototype);
  });

  it.each([
    ['comments', '// what it is\n{ "a": 1, /* one\nmore */ "b": [2] # the end\n}'],
    ['commas after the last item', '{ "a": 1, "b": [2,], }'],
    ['any line end', '{\r"a":\r\n1,\n\r"b":\u2028[2]}\r'],
    ['signs that nobody sees', '\uFEFF{\u200B"a":\u00A01,\u2060"b":[2\u200B]}\u200E'],
    ['the fence of a code block', '```json\n{ "a": 1, "b": [2] }\n```\n'],
  ])('may have %s', (_, text) => {
    expect(valueOf(text)).toEqual({ a: 1, b: [2] });
  });
});

describe('what is no JSON is refused with its place and its cause', () => {
  it.each([
    ['', 'line 1, column 1: it is empty'],
    ['// nothing\n', 'line 2, column 1: it is empty'],
    ['{\n  “a”: 1 }', 'line 2, column 3: a curly quote (“) stands where a straight one (") belongs'],
    ['{"a”: 1, "b": 2}', 'line 1, column 4: a curly quote (”) stands where a straight one (") belongs'],
    ['{"a": "b”}', 'line 1, column 9: a curly quote (”) stands where a straight one (") belongs'],
    ["{'a': 1}", `line 1, column 2: a single quote (') stands where a double one (") belongs`],
    ['{"a": [1, 2', 'line 1, column 12: it is cut off: the [ of line 1, column 7 is still open'],
    ['{"a":\r\n 1,\r\n', 'line 3, column 1: it is cut off: the { of line 1, column 1 is still open'],
    ['{"a": "b\n}', 'line 1, column 7: the text that begins there has no end (") on its line'],
    ['{"a": 1 /* b }', 'line 1, column 9: the comment that begins there has no end (*/)'],
    ['{"a": 1\n "b": 2}', 'line 2, column 2: "b" stands where a comma or } belongs'],
    ['{"a": 1;}', 'line 1, column 8: ; stands where a comma or } belongs'],
    ['{"a" = 1}', 'line 1, column 6: = stands where a colon (:) belongs'],
    ['{"a": 0,5}', 'line 1, column 9: a number is written with a point, not with a comma'],
    ['{a: 1}', 'line 1, column 2: the field a needs quotes: "a"'],
    ['{"a": b}', 'line 1, column 7: the text b needs quotes: "b"'],
    ['{"a": 10ms}', 'line 1, column 7: 10ms is no number, and a text needs quotes'],
    ['{"a": 007}', 'line 1, column 7: 007 is no number, and a text needs quotes'],
    ['{"a": NaN}', 'line 1, column 7: NaN is no number that JSON has'],
    ['{"a": True}', 'line 1, column 7: True is written true'],
    ['{"a": None}', 'line 1, column 7: None is written null'],
    ['{"a": "C:\\users"}', 'line 1, column 10: a backslash in a text is written twice (\\\\)'],
    ['{"a": "b\tc"}', 'line 1, column 9: a tab in a text is written \\t'],
    ['{"a": "b\0"}', 'line 1, column 9: a text holds a sign that nobody sees (U+0000)'],
    ['{"a": 1} {"a": 2}', 'line 1, column 10: { stands behind the end of the data'],
    ['[1,,2]', 'line 1, column 4: , stands where a value belongs'],
    [
      '{"a": 1,\n "b": 2,\n "a": 3}',
      'line 3, column 2: the field a is there twice, first in line 1, column 2',
    ],
    ['['.repeat(100_000), 'line 1, column 501: it is nested too deep'],
  ])('%#', (text, problem) => {
    expect(problemOf(text)).toBe(problem);
  });

  it('never throws, and goes on to the end of what it is given in no time', async () => {
    await fc.assert(
      fc.property(fc.string(), fc.json({ depthSize: 'medium' }), fc.nat(), (junk, json, at) => {
        const place = at % (json.length + 1);
        const read = readJson(json.slice(0, place) + junk + json.slice(place));
        if (!read.ok) expect(read.problem).toMatch(/^line \d+, column \d+: ./);
      }),
      { seed: 1, numRuns: 500 },
    );
  });
});

describe('the places of its parts', () => {
  it('are those of fields and items, or of the nearest thing around them', () => {
    const read = readJson('\n{ "a": [ 1,\n  { "b": 2 } ] }');
    const placeOf = read.ok ? read.value.placeOf : (): string => '';
    expect([[], ['a'], ['a', 1], ['a', 1, 'b'], ['a', 1, 'c'], ['a', 7, 'b']].map(placeOf)).toEqual([
      'line 2, column 1',
      'line 2, column 3',
      'line 3, column 3',
      'line 3, column 5',
      'line 3, column 3',
      'line 2, column 3',
    ]);
  });
});
