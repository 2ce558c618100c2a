import { grid, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  grid(12, 8, 22, 14, 'aaaa'),
  line('M23 25v12M48 25v5M73 25v5M98 25v12'),
  grid(12, 40, 22, 24, 'gxxg'),
];
