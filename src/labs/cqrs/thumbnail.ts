import { grid, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  grid(10, 12, 10, 16, 'ddddwwww'),
  line('M54 33v7M41 33v7M28 33v7M15 33v7'),
  grid(10, 45, 10, 16, 'tttt'),
];
