import { counter, gauge, type MetricSpec, withHarm } from '../../../kernel/index';
import { stationMetrics } from '../../toolkit/station';

export const metrics: Readonly<Record<string, MetricSpec>> = {
  ...stationMetrics,
  suspected: withHarm(gauge('members', 'members that it suspects', 'less', 'memory'), {
    to: 'capacity',
    one: 'member is suspected',
    many: 'members are suspected',
  }),
  dead: withHarm(gauge('members', 'members that it has marked dead', 'less', 'memory'), {
    to: 'capacity',
    one: 'member is marked dead',
    many: 'members are marked dead',
    rank: -1,
  }),
  knowsRumour: gauge('', '1 when it has heard the rumour', 'more', 'memory'),
  accusations: counter('probes', 'its probes that timed out', 'less'),
  unanswered: counter('requests', 'requests that it forwarded to a member that did not respond', 'less'),
};

export const runMetrics: Readonly<Record<string, MetricSpec>> = {
  probes: counter('probes', 'probes of all members'),
  failedProbes: counter('probes', 'probes that got no ack, not even indirectly', 'less'),
  gossip: counter('messages', 'gossip messages of all members', 'less'),
  turnedSuspected: counter('entries', 'membership list entries that changed to suspected', 'less'),
  turnedDead: counter('entries', 'membership list entries that changed to dead', 'less'),
  turnedAlive: counter('entries', 'membership list entries that changed to alive'),
  refutations: withHarm(
    counter('times', 'times a running member heard that it is suspected or dead', 'less'),
    { to: 'capacity', one: 'false positive was refuted', many: 'false positives were refuted' },
  ),
  falseDeaths: withHarm(counter('times', 'times a running member was declared dead', 'less'), {
    to: 'capacity',
    one: 'running member was declared dead',
    many: 'running members were declared dead',
  }),
  heardRumour: counter('members', 'members that heard the rumour from another', 'more'),
  flippedBits: counter('messages', 'messages sent with a flipped bit', 'less'),
  discarded: counter('messages', 'messages discarded because of their checksum', 'less'),
};
