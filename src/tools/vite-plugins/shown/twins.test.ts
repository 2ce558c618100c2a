import { runInNewContext } from 'node:vm';
import { transform } from 'sucrase';
import { describe, expect, it } from 'vitest';
import { CallRecorder } from '../../../run/code/call-recorder';
import { gate, tracing } from '../../../run/code/gate';
import { litListing } from '../../../run/shared/listing';
import { printListing } from '../../../run/code/testing/print';
import { taggedFunctions } from './parse';
import { withProbes } from './probes';
import { withTwins } from './twins';

/** Calls the function `f` of a source through its twin. */
function call(source: string, args: unknown[], guards: string[] = []) {
  const { code } = transform(withTwins('a.ts', source), { transforms: ['typescript', 'imports'] });
  const exports = {} as { f: (...args: unknown[]) => unknown };
  runInNewContext(code, { exports, require: () => ({ gate }) });
  const plainArgs = structuredClone(args);
  const plain = exports.f(...plainArgs);
  const recorder = new CallRecorder('a.ts#f');
  const result = tracing(
    (_key, twin, given) => twin(recorder, ...given),
    () => exports.f(...args),
  );
  recorder.noteChanges();
  expect([result, args]).toEqual([plain, plainArgs]);
  const [tagged] = taggedFunctions('a.ts', source);
  const lines = source.slice(tagged.start, tagged.node.end).split('\n');
  const { probes } = withProbes(source, tagged);
  const shown = {
    key: '',
    name: 'f',
    file: '',
    summary: '',
    firstLine: 1,
    lines: lines.map((text) => [text]),
    probes,
  };
  const listing = litListing(shown, recorder.call, guards);
  return { title: recorder.call.title, listing, text: printListing(listing) };
}

const VOTE = `
function adopt(server, term) { server.disk.term = term; server.disk.vote = ''; server.seen++; }
/**
 * A vote, with text that is longer in bytes: → ∞.
 * @shown handles a request from {from}
 */
export function f(server: Server, from: string, term: number) {
  const me = server.disk;
  if (term > me.term) adopt(server, term);
  const free = me.vote === '' || me.vote === from;
  if (!free) return 'voted';
  me.vote = from;
  return 'granted';
}`;

describe('a twin', () => {
  it('reports operands, results, and the changes of a callee to fields that the function names', () => {
    const { title, text } = call(VOTE, [{ disk: { term: 1, vote: 's5' }, seen: 0 }, 's1', 2]);
    expect(title).toBe('handles a request from s1');
    expect(text.split('\n')).toEqual([
      '  export function f(server: Server, from: string, term: number) {',
      '                                    s1            2',
      '>   const me = server.disk;  => {term: 1, vote: s5}',
      '>   if (term > me.term) adopt(server, term);  if: true',
      '        2      1',
      '      [term: 1 → 2]',
      '      [vote: s5 → none]',
      ">   const free = me.vote === '' || me.vote === from;  => true",
      '                 none',
      ">   if (!free) return 'voted';  if: false",
      '         true',
      '>   me.vote = from;',
      '      [me.vote: none → s1]',
      "!   return 'granted';",
      '  }',
    ]);
  });

  it('dims what a line skipped', () => {
    const { listing } = call(VOTE, [{ disk: { term: 2, vote: '' }, seen: 0 }, 's1', 2]);
    const skipped = listing.flatMap(({ text, skipped }) => skipped.map((range) => text.slice(...range)));
    expect(skipped).toEqual(['adopt(server, term);', 'me.vote === from', "return 'voted';"]);
  });

  it('marks an early return as the line that decided, and lights nothing after it', () => {
    const { listing } = call(VOTE, [{ disk: { term: 2, vote: 's3' }, seen: 0 }, 's1', 2]);
    expect(listing.filter(({ decided }) => decided).map(({ number }) => number)).toEqual([5]);
    expect(listing.filter(({ ran }) => ran).map(({ number }) => number)).toEqual([2, 3, 4, 5]);
  });

  it('marks the field that is named like the guard of the transition', () => {
    const source = `/**
 * @shown counts
 */
export function f(failed: number) {
  return Object.freeze({
    enough: failed > 0,
    tooMany: failed > 2,
  });
}`;
    const { listing } = call(source, [3], ['tooMany']);
    expect(listing.filter(({ decided }) => decided).map(({ text }) => text.trim())).toEqual([
      'tooMany: failed > 2,',
    ]);
  });

  it.each([
    [1, 'const fits = taken < 2;'],
    [2, 'if (!fits) return taken + 1;'],
  ])('marks what the first fitting tag names: %d', (taken, expected) => {
    const source = `/**
 * @shown takes
 * @decides !fits when true
 * @decides taken < 2
 */
export function f(taken: number) {
  const fits = taken < 2;
  if (!fits) return taken + 1;
  return 0;
}`;
    const { listing } = call(source, [taken]);
    expect(listing.filter(({ decided }) => decided).map(({ text }) => text.trim())).toEqual([expected]);
    expect(listing[2].changes).toEqual(taken === 2 ? ['returns 3'] : []);
  });

  it('shows no value of an earlier round as that of the last, and no result on a skipped line', () => {
    const source = `/**
 * @shown finds
 */
export function f(list: number[], limit: number) {
  for (const one of list) {
    const fits = one > 0 && one < limit;
    const isFirst =
      list.length > 0 ||
      fits;
  }
}`;
    const { listing } = call(source, [[1, 0], 5]);
    expect(listing[2].operands.map(({ values }) => values.join())).toEqual(['1,0', '1,–', '5,–']);
    expect(listing.slice(4, 6).map(({ result }) => result)).toEqual([['true', 'true'], null]);
  });

  it('keeps the values of a loop, with units', () => {
    const source = `/**
 * @shown waits
 * @value level: {$ / scale} token|tokens
 */
export function f(bucket, scale: number, waitsUs: number[]) {
  for (const waitUs of waitsUs) {
    if (waitUs > 1000) continue;
    bucket.level += scale;
  }
}`;
    const { listing } = call(source, [{ level: 0 }, 10, [500, 2_500_000, 1000]]);
    expect(listing[2]).toMatchObject({ runs: 3, result: ['false', 'true', 'false'] });
    expect(listing[2].operands[0].values).toEqual(['0.5 ms', '2.5 s', '1 ms']);
    expect(listing[3].changes).toEqual([
      'bucket.level: 0 tokens → 1 token',
      'bucket.level: 1 token → 2 tokens',
    ]);
  });

  it('leaves out the changes of a hidden field', () => {
    const source = `/**
 * @shown moves on
 * @hides index
 */
export function f(state) {
  state.index++;
  state.total++;
}`;
    const { listing } = call(source, [{ index: 0, total: 0 }]);
    expect(listing.flatMap(({ changes }) => changes)).toEqual(['state.total: 0 → 1']);
  });

  it('follows a switch, and evaluates nothing twice', () => {
    const source = `/**
 * @shown picks
 */
export function f(state, kind: string) {
  switch (kind) {
    case 'a':
      return 1;
    case 'b':
      state.list[state.next++] = 7;
      return state.next > 0 ? 2 : 3;
  }
}`;
    const { listing } = call(source, [{ list: [], next: 0 }, 'b']);
    expect(listing.filter(({ ran }) => ran).map(({ number }) => number)).toEqual([2, 5, 6, 7, 8]);
    expect(listing[5].changes).toEqual(['state.list: [] → [7]', 'state.next: 0 → 1']);
  });

  it('moves no line of its file', () => {
    const lines = withTwins('a.ts', VOTE).split('\n');
    expect(lines.slice(7, 14)).toEqual(VOTE.split('\n').slice(7));
  });

  it.each([
    ['export const f = () => 1;', 'a.ts, line 3: @shown must stand before a top-level function.'],
    ['export function f({ a }) { return a; }', 'a.ts, line 3: give each parameter a plain name.'],
    [
      'export function f() { try { g(); } finally { h(); } }',
      'f: a shown function cannot have a TryStatement.',
    ],
  ])('is refused for %s', (code, sentence) => {
    expect(() => withTwins('a.ts', `/**\n * @shown acts\n */\n${code}`)).toThrow(sentence);
  });
});
