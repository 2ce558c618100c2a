/** The instrument *values*: the variables of a program. */

/** `sought`: the value that a failure is about. `missing`: its place, where it is not. `wrong`: what was given instead. */
export type Chip = { text: string; is?: 'sought' | 'missing' | 'wrong' };

export type Values = {
  is: 'values';
  fields: readonly (Chip & { name: string })[];
  /** `chips` are some neighbours among `count` items, of which `before` come earlier. */
  lists: readonly {
    name: string;
    count: number;
    before: number;
    chips: readonly Chip[];
    /** The chip that stays in view; else the last. */
    focus?: number;
    /** It stands in place of the count. */
    note?: string;
  }[];
  /** So many further variables are left out. */
  more: number;
};
