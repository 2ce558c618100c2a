import { choice, int, onOff } from '../../../kernel/index';

const looksForSplits = { param: 'whenSplit', is: ['goOn', 'majority', 'readOnly', 'stop'] };

/** Parameters for the behaviour during a network partition, and for the settlement of conflicts. */
export const splitParams = {
  whenSplit: choice({
    title: 'Partition policy',
    help: 'What each side does when it has detected a network partition.',
    options: [
      { value: 'unaware', title: 'no detection', help: 'requests fail one by one' },
      {
        value: 'goOn',
        title: 'all sides continue',
        help: 'all sides accept reads and writes and resolve conflicts later',
      },
      { value: 'majority', title: 'the majority continues', help: 'all other sides reject requests' },
      {
        value: 'readOnly',
        title: 'the minority is read-only',
        help: 'reads on the minority side are marked as possibly stale; the same applies to two equal halves',
      },
      {
        value: 'stop',
        title: 'no side continues',
        help: 'requests are served only while all nodes are connected',
      },
    ],
    default: 'unaware',
  }),
  beatMs: int({
    title: 'Heartbeat interval',
    help: 'How often a node tells all others which nodes it can reach.',
    unit: 'ms',
    min: 10,
    max: 60_000,
    default: 500,
    low: 'nodes would do nothing else.',
    logScale: true,
    when: looksForSplits,
  }),
  silenceMs: int({
    title: 'Heartbeat timeout',
    help: 'A node that sends no heartbeat for this time is treated as unreachable.',
    unit: 'ms',
    min: 10,
    max: 600_000,
    default: 1500,
    low: 'even a short delay would look like a partition.',
    logScale: true,
    when: looksForSplits,
    advice: [
      {
        below: 500,
        says: 'A late heartbeat looks like a partition, so nodes reject requests unnecessarily.',
      },
    ],
  }),
  settlesConflicts: onOff({
    title: 'Resolve conflicts',
    help: 'Conflicting versions wait in a queue. The first replica of a key resolves one after another: the version with the later timestamp replaces both. A new write replaces the version of its coordinator.',
    default: false,
    when: { param: 'conflicts', is: ['vectorClocks'] },
  }),
  settleMs: int({
    title: 'Time per conflict',
    help: 'Time to resolve one conflict.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 400,
    logScale: true,
    when: { param: 'settlesConflicts', is: [true] },
  }),
  countsReached: onOff({
    title: 'Allow split brain',
    help: 'On: each side treats the nodes it can reach as the whole cluster and needs a majority of only those.',
    default: false,
    when: looksForSplits,
    breaks: 'every side has a majority of its own nodes, so all sides accept writes',
  }),
};
