/** The timetable of an exercise's run, and the names of its workloads and faults. */

export const WORKLOADS = [
  'echo',
  'echo-strings',
  'unique-ids',
  'broadcast',
  'g-counter',
  'register',
  'lin-kv',
  'election',
  'rate-limit',
  'payment',
] as const;
export type WorkloadName = (typeof WORKLOADS)[number];

const NETWORK = ['partition', 'loss', 'duplicate', 'latency'] as const;
const CLOCKS = ['skew', 'drift'] as const;

/** The sets of faults that a solution may have to survive, as actions of inputs. */
export const FAULT_SETS = {
  none: { title: 'no faults', actions: [] },
  partitions: { title: 'partitions', actions: ['partition'] },
  crashes: {
    title: 'crashes, pauses, partitions and clock skew',
    actions: ['crash', 'pause', 'partition', ...CLOCKS],
  },
  delays: { title: 'pauses and delays', actions: ['pause', 'latency'] },
  network: { title: 'partitions, loss, duplicates and delays', actions: NETWORK },
  all: {
    title: 'crashes, pauses, partitions, loss, duplicates, delays and clock skew',
    actions: [...NETWORK, 'crash', 'pause', ...CLOCKS],
  },
} as const;
export type FaultSet = keyof typeof FAULT_SETS;

/** Clients ask between these times, and the faults of a check lie between them. */
export const ASK_FROM_US = 50_000;
export const ASK_UNTIL_US = 7_000_000;
/** The time that nodes get to recover. Then each is asked once more. */
export const RECOVERY_US = 3_000_000;
export const TIMEOUT_US = 1_000_000;
export const FINAL_TRIES = 2;
/** The end of a checked run: just after the last try. */
export const UNTIL_US = 12_100_000;
