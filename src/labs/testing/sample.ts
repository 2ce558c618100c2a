/** The labs that CI takes for the checks that repeat in every lab. */

/** Together these have every view, and they show each one that a lab opens with or a guide turns to. */
export const SAMPLE = [
  'cache-eviction',
  'cap',
  'consistency-models',
  'consistent-hashing',
  'database-choice',
  'event-sourcing',
  'graphql-n-plus-one',
  'job-scheduler',
  'multi-region',
  'observability',
  'partitioned-log',
  'paxos',
  'raft',
  'retries',
  'saga',
  'sharding',
  'social-feed',
  'two-phase-commit',
  'web-attacks',
  'zero-trust',
];

/** A ring, cards, rows and a map of keys. */
const FEW = ['raft', 'retries', 'saga', 'sharding'];

/** The mark of a lab's browser test, of which CI takes only a few. */
export function slowTagOf(id: string, inCi: readonly string[] = FEW): string {
  return inCi.includes(id) ? '' : ' @slow';
}
