import { box, dots, line, type Drawing } from '../thumbnail-pen';

export const thumbnail: Drawing = [
  dots(12, 12, 3.6, 12, 'wwa/wbww/awwbw/wwbw/baw'),
  line('M70 20l9 12M70 52l9-12M70 36h8', 'w'),
  box(86, 20, 26, 32, 'b'),
];
