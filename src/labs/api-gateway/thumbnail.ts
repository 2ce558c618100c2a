import { box, dots, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  line('M6 36H114'),
  [box(58, 12, 6, 48, 'b'), box(80, 12, 6, 48, 'k'), box(102, 12, 6, 48, 'k')],
  dots(12, 24, 4.6, 12, '.www/awww/..ww'),
];
