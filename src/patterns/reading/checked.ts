/** The result of a check: the value, or one sentence with the problem and its place. */
export type Checked<T> = { ok: true; value: T } | { ok: false; problem: string };
