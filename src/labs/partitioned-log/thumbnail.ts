import { grid, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [grid(10, 11, 10, 15, 'dddddvv/dddxxvvv/dddddv')];
