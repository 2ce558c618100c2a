// @quick
import * as fc from 'fast-check';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { createTextReader, placeIn, readText } from './text';

/** A text in UTF-16, with the byte order of Windows or the reverse one. */
const little = (text: string): Buffer => Buffer.from(text, 'utf16le');
const big = (text: string): Buffer => little(text).swap16();

const texts = fc
  .string({ unit: 'grapheme', minLength: 1, maxLength: 60 })
  .filter((text) => !/[\0\uFEFF]/.test(text));

function savedForms(text: string): Buffer[] {
  const marked = `\uFEFF${text}`;
  return [Buffer.from(text), Buffer.from(marked), little(marked), big(marked)];
}

describe('bytes', () => {
  it('are the text that was saved, in UTF-8 and in UTF-16 with its mark', async () => {
    await fc.assert(
      fc.property(texts, (text) => {
        for (const bytes of savedForms(text)) expect(readText(bytes)).toEqual({ ok: true, value: text });
      }),
      { seed: 1 },
    );
  });

  it('give the same text in two pieces, also if the first ends within a character', async () => {
    await fc.assert(
      fc.property(texts, fc.integer({ min: 2, max: 100 }), (text, end) => {
        for (const bytes of savedForms(text)) {
          const decode = createTextReader();
          const pieces = [decode(bytes.subarray(0, end), { stream: true }), decode(bytes.subarray(end))];
          expect(pieces.map((piece) => (piece.ok ? piece.value : piece.problem)).join('')).toBe(text);
        }
      }),
      { seed: 1 },
    );
  });

  it('may hold the replacement character', () => {
    expect(readText(Buffer.from('a\uFFFD'))).toEqual({ ok: true, value: 'a\uFFFD' });
  });

  it.each([
    ['Latin-1', Buffer.from('Größe', 'latin1')],
    ['UTF-8 with one bad byte', Buffer.concat([Buffer.from('Größe\n'), Buffer.from([0xff])])],
    ['UTF-8 that is cut within a character', Buffer.from('Grö').subarray(0, -1)],
    ['gzip', gzipSync('alpha')],
  ])('in %s are refused with the cause and the remedy', (_, bytes) => {
    const read = readText(bytes);
    expect(read.ok || read.problem).toMatch(/^it is not text in UTF-8, .*: save it as UTF-8/);
  });

  it.each([
    ['UTF-16 without a mark', little('alpha\nbeta\n')],
    ['UTF-16 without a mark, the other way round', big('alpha\nbeta\n')],
    ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x7b, 0, 0, 0])],
    ['UTF-8 that is padded with zeros', Buffer.from('alpha\0\n')],
  ])('in %s are refused for their NUL characters', (_, bytes) => {
    const read = readText(bytes);
    expect(read.ok || read.problem).toMatch(/^it has NUL characters, .*: save it as UTF-8/);
  });
});

describe('a place in a text', () => {
  it('is counted as editors do, whatever ends the lines', () => {
    const text = 'ab\r\nc\rd\n\ne';
    const places = ['a', 'b', 'c', 'd', 'e'].map((letter) => placeIn(text, text.indexOf(letter)));
    expect(places).toEqual([
      'line 1, column 1',
      'line 1, column 2',
      'line 2, column 1',
      'line 3, column 1',
      'line 5, column 1',
    ]);
  });
});
