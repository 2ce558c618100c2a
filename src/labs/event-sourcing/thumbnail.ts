import { grid, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  grid(9, 36, 8.7, 24, 'avaavaava'),
  line('M106 28Q60-6 14 27M15 18l-2 10 10-1', 'w', 2.4),
];
