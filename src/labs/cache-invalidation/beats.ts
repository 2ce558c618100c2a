import type { CureBeats } from '../../scenario/beats';
import { lab } from './lab';

/** The changes end before the step pauses, so that none is under way in its picture. */
const WRITES = '0s..4s set clients.writeRatio 0.05';
/** The servers face only what the step is about, so that no arrows cross. */
const facing = (last: string) => ({
  opening: { ...lab.opening, cards: ['clients', 'apps', last], columns: [1, 1, 1] },
});

export const beats: CureBeats = {
  opening: { 'apps.onNews': 'ignore', 'apps.ttlMs': 60_000, 'clients.writeRatio': 0, 'clients.keys': 3 },
  picture: facing('db'),
  invitation: {
    is: 'Three servers keep their own copies of the prices in db.',
    try: 'Change some prices. Which price will a reader see?',
  },
  broken: { 'no-stale-read': 'A reader got an old price' },
  break: {
    button: 'Change the prices',
    inputs: [WRITES],
    words: {
      breaks: 'no-stale-read',
      trouble: 'prices change',
      atSec: 5,
      during: 'A new price goes through one server to {db}. The other servers keep their old copies.',
      outcome:
        'A new price passes only one server, and the others keep the old one. {#total reads} got a price that {db} no longer has.',
    },
  },
  harm: { says: 'stale reads', metric: 'staleReads', stat: 'count' },
  cure: {
    button: 'Tell every cache',
    setting: 'invalidation',
    knobs: { 'apps.onNews': 'invalidate' },
    words: {
      atSec: 5,
      picture: facing('bus'),
      during: 'The same changes. Now {bus} tells the other servers to forget their copy.',
      outcome:
        '{bus} tells the other servers to forget a changed price. Stale reads: {#total.before without invalidation}, {#total with it}.',
    },
  },
  price: {
    button: 'Cut the bus from app2',
    inputs: [WRITES, '0s cut bus->app2'],
    figure: { says: 'stale reads', metric: 'staleReads', stat: 'count' },
    isLimit: true,
    words: {
      breaks: 'no-stale-read',
      trouble: 'bus cannot reach app2',
      atSec: 5,
      picture: facing('bus'),
      during: 'The prices change again, but the messages of {bus} no longer reach {app2}.',
      outcome:
        'The limit: copies are only as fresh as the messages. {app2} hears nothing, and {#total read|reads} got an old price.',
    },
  },
};
