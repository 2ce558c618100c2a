import type { FixLesson } from '../../scenario/lab/lesson';
import { diagram, eventBased, variants } from './variants';

/** The changes end before the step pauses, so that none is under way in its picture. */
const WRITES = '0s..4s set clients.writeRatio 0.05';

export const lesson: FixLesson = {
  opening: { 'apps.onNews': 'ignore', 'apps.ttlMs': 60_000, 'clients.writeRatio': 0, 'clients.keys': 3 },
  variants,
  picture: { opening: diagram },
  invitation: {
    is: 'Three servers each keep a local cache of the prices in db.',
    try: 'Change some prices. Which price will a reader see?',
  },
  broken: { 'no-stale-read': 'A reader got a stale price', 'no-copy-too-old': 'An entry outlived its TTL' },
  break: {
    button: 'Change the prices',
    inputs: [WRITES],
    words: {
      breaks: 'no-stale-read',
      trouble: 'prices change',
      atSec: 5,
      during: 'A new price goes through one server to {db}. The other servers still cache the old one.',
      outcome:
        'Each change goes through only one server, so the others cache stale prices. {#total reads} got a price that {db} no longer has.',
    },
  },
  impact: { says: 'stale reads', metric: 'staleReads', stat: 'count' },
  cure: {
    button: 'Invalidate the caches',
    setting: 'invalidation',
    knobs: eventBased.knobs,
    words: {
      atSec: 5,
      during: 'The same changes. Now {bus} tells the other servers to delete their entry.',
      outcome:
        'The {bus} tells the other servers to delete the entry. Stale reads: {#total.before without invalidation}, {#total with invalidation}.',
    },
  },
  price: {
    button: 'Cut app2’s link to the bus',
    inputs: [WRITES, '0s cut bus->app2', '0s cut app2->bus'],
    figure: { says: 'stale reads', metric: 'staleReads', stat: 'count' },
    isLimit: true,
    words: {
      breaks: 'no-stale-read',
      trouble: 'prices change, and app2 loses the bus',
      atSec: 5,
      during: 'The prices change again, but no message passes between {app2} and {bus}.',
      outcome:
        'The limit: a lost message leaves a stale entry. {app2} cannot reach the {bus}, and {#total read|reads} got a stale price.',
    },
  },
};
