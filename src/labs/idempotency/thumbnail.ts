import { grid, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  line('M34 66V12q0-7 7-7h38q7 0 7 7V66l-6.5-5-6.5 5-6.5-5-6.5 5-6.5-5-6.5 5-6.5-5z'),
  grid(41, 13, 38, 11, 'n/b/b'),
];
