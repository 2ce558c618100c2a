import { box, dots, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  box(8, 15, 68, 36, 'A'),
  box(44, 21, 68, 36, 'V'),
  dots(26, 36, 8, 34, 'aiv'),
];
