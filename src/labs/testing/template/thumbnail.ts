/** A wordless sketch of the lab's failure. `thumbnail-pen.ts` defines the letters for colours and styles. */
import { box, dot, wire, type Drawing } from '../../thumbnail-pen';

export const thumbnail: Drawing = [wire(28, 36, 76, 36), dot(22, 36, 8, 'a'), box(76, 22, 32, 28, 'a')];
