/** The data of the nodes that views may read. This file has only types. */
import type { Advice, Answers } from '../../patterns/choice/index';

/** The ranking of the databases for some answers, from what the application has measured. */
export type Adviser = { name: 'adviser'; ask: Answers; picture: Advice };
