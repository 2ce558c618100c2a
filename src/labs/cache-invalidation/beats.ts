import type { CureBeats } from '../../scenario/beats';

const WRITES = '0s set clients.writeRatio 0.05';

export const beats: CureBeats = {
  opening: { 'apps.onNews': 'ignore', 'apps.ttlMs': 60_000, 'clients.writeRatio': 0, 'clients.keys': 2 },
  invitation: {
    is: 'Three servers keep their own copies of the prices in db.',
    try: 'Change some prices. Which price will a reader see?',
  },
  break: {
    button: 'Change the prices',
    inputs: [WRITES],
    words: {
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
      trouble: 'bus cannot reach app2',
      atSec: 5,
      during: 'The prices change again, but the messages of {bus} no longer reach {app2}.',
      outcome:
        'The limit: copies are only as fresh as the messages. {app2} hears nothing, and {#total read|reads} got an old price.',
    },
  },
};
