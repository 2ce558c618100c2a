/** The course in a few bytes, for pages that load nothing else of it. `lab` shows the same idea. */
export const TITLES = [
  { id: 'echo', title: 'Echo', lab: 'retries' },
  { id: 'ids', title: 'Unique ids', lab: 'idempotency' },
  { id: 'spread', title: 'Broadcast', lab: 'gossip' },
  { id: 'broadcast', title: 'Through a partition', lab: 'cap' },
  { id: 'thrift', title: 'With few messages', lab: 'gossip' },
  { id: 'counter', title: 'A counter', lab: 'idempotency' },
  { id: 'cas', title: 'A counter in a store', lab: 'distributed-lock' },
  { id: 'register', title: 'A quorum register', lab: 'quorum-store' },
  { id: 'election', title: 'Leader election', lab: 'raft' },
  { id: 'raft', title: 'Raft', lab: 'raft' },
  { id: 'limiter', title: 'A shared rate limit', lab: 'rate-limiting' },
  { id: 'payment', title: 'Pay once', lab: 'idempotency' },
] as const;

export type ExerciseId = (typeof TITLES)[number]['id'];
