import { int, onOff, ref } from '../../../kernel/index';

export const peerReplicaParams = {
  group: ref({
    title: 'Replicas',
    help: 'The group of replicas that store the same keys, including this one.',
    restarts: true,
  }),
  pullEveryMs: int({
    title: 'Sync interval',
    help: 'How often a replica asks each other replica for new writes.',
    unit: 'ms',
    min: 10,
    max: 600_000,
    default: 400,
    low: 'replicas would do nothing else.',
    logScale: true,
  }),
  pullsOnDemand: onOff({
    title: 'Fetch on demand',
    help: 'A replica fetches the writes that a request waits for at once, and not at its next sync.',
    default: true,
  }),
  appliesAtOnce: onOff({
    title: 'Apply writes at once',
    help: 'A replica applies a write without waiting for the writes it depends on.',
    default: false,
    breaks: 'a reply can be visible before its question',
  }),
  lastComerWins: onOff({
    title: 'Last arrival wins',
    help: 'A replica keeps the write that arrived last, not the write that was made last.',
    default: false,
    breaks: 'writes arrive at the replicas in different orders, so they stay diverged for ever',
  }),
};
