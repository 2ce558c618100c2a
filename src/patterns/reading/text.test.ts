// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { placeIn, readText } from './text';

function textOf(bytes: Uint8Array): string {
  const read = readText(bytes);
  if (!read.ok) throw new Error(read.problem);
  return read.value.text;
}

/** A text in UTF-16, with the byte order of Windows or the reverse one. */
const little = (text: string): Buffer => Buffer.from(text, 'utf16le');
const big = (text: string): Buffer => little(text).swap16();

describe('bytes', () => {
  it('are the text that was saved, in UTF-8 and UTF-16, with a mark and without', async () => {
    const texts = fc
      .string({ unit: 'grapheme', minLength: 1, maxLength: 60 })
      .filter((text) => !/[\0\uFEFF]/.test(text));
    await fc.assert(
      fc.property(texts, (text) => {
        const marked = `\uFEFF${text}`;
        for (const bytes of [Buffer.from(text), Buffer.from(marked), little(marked), big(marked)])
          expect(textOf(bytes)).toBe(text);
      }),
      { seed: 1 },
    );
    // Without a byte order mark, UTF-16 is recognised by the characters that every file has.
    for (const text of ['{ "title": "Ночь" }', 'alpha\nbeta\n', '名前\nkey\n名前\nkey\n'])
      expect([little(text), big(text)].map(textOf)).toEqual([text, text]);
  });

  it('of which a few are no UTF-8 are read all the same, and it is said where', () => {
    const spoiled = Buffer.concat([Buffer.from('Größe\n'), Buffer.from([0xff]), Buffer.from('x')]);
    expect(readText(spoiled)).toEqual({ ok: true, value: { text: 'Größe\n\uFFFDx', foreignAt: 6 } });
    expect(readText(Buffer.from('Größe', 'latin1'))).toEqual({
      ok: true,
      value: { text: 'Größe', foreignAt: 2 },
    });
  });

  it('that a program has padded with zeros are still UTF-8', () => {
    expect(textOf(Buffer.from('alpha, beta, gamma\0\n'))).toBe('alpha, beta, gamma\0\n');
  });

  it.each([
    [[0x1f, 0x8b, 8], 'it is packed by gzip: unpack it first'],
    [[0x50, 0x4b, 3, 4], 'it is a zip archive or an Excel workbook: unpack it, or save the sheet as CSV'],
    [[0xff, 0xfe, 0, 0, 0x7b, 0, 0, 0], 'it is saved as UTF-32: save it as UTF-8'],
    [[0, 0, 0, 0, 1, 2], 'it is no text'],
  ])('that are no text are called what they are: %j', (bytes, problem) => {
    expect(readText(Uint8Array.from(bytes))).toEqual({ ok: false, problem });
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
