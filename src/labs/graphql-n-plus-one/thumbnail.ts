import { grid, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  grid(7, 6, 10, 7.5, '/////a'),
  grid(25, 6, 10, 7.5, '///aa/aa/aa'),
  grid(56, 6, 9, 7.5, 'wwwww/wwwww/wwwww/wwwww/wwwww/wwwww'),
];
