// @quick
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { csvText } from './csv';

it('writes numbers as numbers, and texts in quotes', () => {
  expect(csvText([[-1.5, '', 'a,"b"'], ['-1+1']])).toBe(`-1.5,,"a,""b"""\r\n"'-1+1"\r\n`);
});

it('begins no cell with a formula, whichever separator a spreadsheet expects, and loses no text', async () => {
  const texts = fc.string({ unit: fc.constantFrom(...'=+-@;" a\t\n\r'.split('')), minLength: 1 });
  await fc.assert(
    fc.property(texts, (text) => {
      const written = csvText([[text]]);
      for (const cell of written.split(/[;\t\r\n]/)) expect(cell).not.toMatch(/^[ "]*[=+@-]/);
      expect(written.slice(1, -3).replaceAll('""', '"').replaceAll("'", '')).toBe(text);
    }),
    { seed: 1 },
  );
});
