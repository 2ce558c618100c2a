import { grid, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [grid(11, 11, 22, 10.3, 'gnnb/ngnn/nngn/nnng')];
