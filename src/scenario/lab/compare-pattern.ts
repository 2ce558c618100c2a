/** Recognises the path segments of *Compare*. The front page needs only this much of them. */

export const CURVE_OPTIONS = ['over', 'figure', 'lines'] as const;
const ID = String.raw`[\w-]+`;

/** The source of a regular expression for these segments, without a group. */
export const COMPARE_PATH = String.raw`compare(?:/systems|/cell/${ID}/${ID}|/figures/${ID}|/curve/${ID}(?:/(?:${CURVE_OPTIONS.join('|')})/${ID}(?:\.${ID})?)*)?`;
