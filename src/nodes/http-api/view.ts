/** The data of this module that claims may read. This file has only types. */

/** All walks through the pages that have ended, and the products that they had twice or missed. */
export type Walks = { name: 'walks'; ask: null; picture: { walks: number; twice: number; missed: number } };
