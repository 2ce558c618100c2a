import { dashed, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  line('M6 38H26l7-20 9 38 7-18H64', 'a', 2.8),
  { ...dashed('M71 38H114', 'b'), strokeWidth: 2.8, strokeDasharray: '2 7' },
];
