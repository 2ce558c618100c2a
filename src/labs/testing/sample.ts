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
