import { expect, it } from 'vitest';
import { cutStyles } from './styles';

it('cuts after the whole block with the last class of the first code', () => {
  const first =
    'body{margin:0}._a_111111:after{content:"}"}@media print{._b_111111{top:0}._c_222222{top:1px}}';
  const later = '._d_222222{top:2px}.flow{top:0}';
  expect(cutStyles(first + later, 'a:`_a_111111`')).toEqual([first, later]);
});
