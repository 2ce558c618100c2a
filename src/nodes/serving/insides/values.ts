/** The instrument *values*: the variables of a program. */

/** `sought`: the value that a failure is about. `missing`: its place, where it is not. */
export type Chip = { text: string; is?: 'sought' | 'missing' };

export type Values = {
  is: 'values';
  fields: readonly { name: string; text: string }[];
  /** `chips` are some neighbours among `count` items, of which `before` come earlier. */
  lists: readonly { name: string; count: number; before: number; chips: readonly Chip[] }[];
  /** So many further variables are left out. */
  more: number;
};
