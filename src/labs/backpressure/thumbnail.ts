import { box, grid, line, vessel, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  [vessel(6, 24, 'k', 26), vessel(46, 24, 'k', 26), vessel(86, 28, 'w', 26)],
  line('M36 40l5 5-5 5M76 40l5 5-5 5'),
  [box(10, 51, 16, 7, 'a'), box(50, 51, 16, 7, 'a')],
  grid(90, 6, 20, 8, 'b/b/a/a/a'),
];
