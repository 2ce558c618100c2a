import { box, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  [box(10, 44, 40, 18, 'a'), box(70, 44, 40, 18, 'b')],
  line('M16 36l-2-20 10 9 6-13 6 13 10-9-2 20zM76 36l-2-20 10 9 6-13 6 13 10-9-2 20z', 'w', 2.2),
];
