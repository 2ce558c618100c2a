import { box, dots, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  line('M10 8V64'),
  [box(14, 13, 46, 12, 'a'), box(14, 30, 30, 12, 'v'), box(14, 47, 18, 12, 't')],
  [dots(70, 19, 4, 10, 'wwwww'), dots(54, 36, 4, 10, 'www'), dots(42, 53, 4, 10, 'w')].flat(),
];
