import { grid, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [grid(11, 11, 26, 15, 'g/g/g'), grid(40, 11, 69, 15, 'd/b/d')];
