import type { FixLesson } from '../../scenario/lab/lesson';
import { SERVER_SIDE, serverSideDiagram, shortLeases, variants } from './variants';

export const lesson: FixLesson = {
  opening: { 'registry.leaseMs': 12_000, ...SERVER_SIDE },
  variants,
  expectedFailures: [
    {
      of: ['healthy-stay-listed'],
      after: ['registry'],
      why: 'A registry that hears no heartbeats takes every instance for dead. Step 3 shows that.',
    },
  ],
  picture: { opening: serverSideDiagram },
  invitation: {
    is: 'The registry lists the servers that send it heartbeats. The balancer calls them.',
    try: 'Crash s2. How long does it stay listed?',
  },
  broken: { 'healthy-stay-listed': 'Healthy servers were dropped from the list' },
  break: {
    button: 'Crash s2',
    inputs: ['0s crash s2'],
    words: {
      trouble: 's2 crashes',
      during:
        '{s2} crashed. Callers call it as long as it is in their cached list: {#total request|requests} failed so far.',
      outcome:
        '{s2} is dead, but {registry} lists it until its lease expires. So it is still called, and {#total requests} failed.',
    },
  },
  impact: { says: 'requests failed', metric: 'errorsPerSec', stat: 'count' },
  cure: {
    button: 'Shorten the leases',
    knobs: shortLeases.knobs,
    setting: 'short leases',
    words: {
      before: 'with long leases',
      now: 'with short leases',
      during:
        'Same crash, with short leases and fresh lists. Requests failed: {#total.before with long leases}, {#total with short leases}.',
      outcome:
        'The short lease of {s2} expired, and it left the list. Failed: {#total.before with long leases}, {#total with short leases}.',
    },
  },
  price: {
    button: 'Lose the heartbeats',
    inputs: ['s1', 's2', 's3'].map((id) => `0s cut ${id}<->registry`),
    figure: { says: 'requests failed', metric: 'errorsPerSec', stat: 'count', toSec: 4 },
    words: {
      breaks: 'healthy-stay-listed',
      trouble: 'heartbeats are lost',
      during:
        'Servers are healthy, but {registry} misses their heartbeats. Failed: {#total.before with long leases}, {#total with short leases}.',
      outcome:
        'Trade-off: lost heartbeats soon evict healthy servers. Failed: {#total.before with long leases}, {#total with short leases}.',
    },
  },
};
