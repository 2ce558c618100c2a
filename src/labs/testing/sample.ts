/** The labs in which rules of layout are checked. CI takes a sample, and `npm run test:long` takes all. */
import { isLong } from '../../kernel/testing/effort';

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

/** The tag of a lab's test on the stage or in an embed, where CI takes only a few of the sample. */
export function slowTagOf(id: string): string {
  return FEW.includes(id) ? '' : ' @slow';
}

/** Labs that `FAULTLINE_LABS` names are always checked. */
export function checksLayoutOf(id: string): boolean {
  return isLong || process.env.FAULTLINE_LABS !== undefined || SAMPLE.includes(id);
}
