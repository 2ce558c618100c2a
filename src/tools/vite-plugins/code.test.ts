import { expect, it } from 'vitest';
import { codeLinesOf } from './code';

it('source code is cut into pieces of a kind, line by line', async () => {
  expect(await codeLinesOf("// Says it.\nexport const a = 'b';")).toEqual([
    [['// Says it.', 'comment']],
    [
      ['export', 'keyword'],
      ' ',
      ['const', 'keyword'],
      ' ',
      ['a', 'constant'],
      ' ',
      ['=', 'keyword'],
      ' ',
      ["'b'", 'string-expression'],
      ';',
    ],
  ]);
});
