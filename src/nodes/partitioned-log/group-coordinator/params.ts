import { choice, onOff, real, ref } from '../../../kernel/index';

export const coordinatorParams = {
  controller: ref({
    title: 'Controller',
    help: 'The node that knows how many partitions there are and where they end.',
    restarts: true,
  }),
  consumers: ref({ title: 'Consumers', help: 'The group of nodes that can be members.', restarts: true }),
  assignor: choice({
    title: 'Assignment strategy',
    help: 'How partitions are assigned to members.',
    options: [
      { value: 'range', title: 'range', help: 'each member gets neighbouring partitions' },
      { value: 'roundRobin', title: 'round robin', help: 'partitions are assigned to the members in turn' },
      { value: 'sticky', title: 'sticky', help: 'as many partitions as possible stay with their member' },
    ],
    default: 'range',
  }),
  rebalance: choice({
    title: 'Rebalance protocol',
    help: 'What members do while partitions are reassigned.',
    options: [
      { value: 'eager', title: 'eager', help: 'all members first revoke all partitions' },
      {
        value: 'cooperative',
        title: 'cooperative',
        help: 'members only revoke partitions that move, in a second round',
      },
    ],
    default: 'eager',
  }),
  sessionTimeoutMs: real({
    title: 'Session timeout',
    help: 'A member that sends no heartbeat for this time is removed, and other members get its partitions.',
    unit: 'ms',
    min: 50,
    max: 3_600_000,
    default: 45_000,
    low: 'a short pause would remove a healthy consumer.',
    high: 'the partitions of a crashed consumer would stay unread for too long.',
    logScale: true,
  }),
  staticMembership: onOff({
    title: 'Static membership',
    help: 'On: a consumer that restarts within its session gets its partitions back at once, as with Kafka’s group.instance.id. Off: it is a new member, and the rebalance waits until its old session ends.',
    default: false,
  }),
  rebalanceTimeoutMs: real({
    title: 'Rebalance timeout',
    help: 'How long the coordinator waits for all members to rejoin. Members that take longer are removed.',
    unit: 'ms',
    min: 50,
    max: 3_600_000,
    default: 300_000,
    low: 'a member that is still working would be removed.',
    high: 'one member that hangs would block all others.',
    logScale: true,
  }),
  joinWaitMs: real({
    title: 'Initial rebalance delay',
    help: 'How long an empty group waits for more members before it starts.',
    unit: 'ms',
    min: 0,
    max: 60_000,
    default: 3000,
  }),
  checksGeneration: onOff({
    title: 'Generation fencing',
    help: 'Only members of the current generation can commit offsets.',
    default: true,
    breaks: 'A consumer that has lost a partition moves its offset back, so records are read again.',
  }),
};
