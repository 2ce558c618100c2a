import { choice, real } from '../../../kernel/index';

export const shadowParams = {
  ttlMs: real({
    title: 'TTL',
    help: 'Time to live in the shadow cache that evicts by TTL. The other shadow caches have no TTL.',
    unit: 'ms',
    min: 1,
    max: 86_400_000,
    default: 5000,
    low: 'entries would expire before the next read.',
    logScale: true,
    restarts: true,
  }),
  breaks: choice({
    title: 'Deliberate bug',
    help: 'A bug in one of the shadow caches.',
    options: [
      { value: 'nothing', title: 'none', help: 'all shadow caches work correctly' },
      {
        value: 'capacity',
        title: 'LRU evicts late',
        help: 'LRU evicts an entry only after the new one is stored',
      },
      {
        value: 'ghosts',
        title: 'ARC hits ghost entries',
        help: 'ARC counts keys it only remembers as stored entries',
      },
      {
        value: 'counting',
        title: 'LRU counts hits twice',
        help: 'LRU counts a hit when it finds the key and again when it responds',
      },
    ],
    default: 'nothing',
  }),
};
