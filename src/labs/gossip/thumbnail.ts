import { dot, ring, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [dot(60, 37, 27, 'K'), ring('aawwbwwwwaaaaa', 4.4)];
