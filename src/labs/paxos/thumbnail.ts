import { grid, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [grid(11, 11, 17, 15, 'KKKvv/KKKKK/gggKK')];
