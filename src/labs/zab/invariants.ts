/** Invariants that hold under all faults of servers and links, as long as no rule is broken. */
export const SAFETY: readonly string[] = [
  'zab-total-order',
  'zab-primary-order',
  'zab-primary-integrity',
  'zab-committed-survives',
  'zab-sessions-go-forward',
];
