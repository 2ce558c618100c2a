import { dot, dots, wire, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  [14, 36, 58].map((y) => wire(20, 36, 40, y)),
  dot(14, 36, 8, 'v'),
  dots(46, 14, 3.4, 11, 'vvvvnnn/vvvnnnn/vvvvvnn/vvvnnnn/vvnnnnn'),
];
