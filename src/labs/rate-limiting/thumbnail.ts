import { box, dot, vessel, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  [vessel(12, 26, 'w'), vessel(47, 26, 'k'), vessel(82, 26, 'k')],
  [dot(25, 12, 3.5, 'a'), box(51, 20, 18, 38, 'a'), box(86, 26, 18, 32, 'a')],
];
