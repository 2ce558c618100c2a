import type { Counted } from '../../scenario/lab/lesson';
import type { Variant, Variants } from '../../scenario/lab/variants';
import { withOutbox } from './picture';

const PENDING: Counted = { says: 'events pending', metric: 'database.outbox', stat: 'last', isCost: true };

export const polledOutbox: Variant = {
  id: 'polled-outbox',
  title: 'Polled outbox',
  summary:
    'One transaction stores the order and its event, and a relay polls the table for events to publish.',
  keywords: ['polling publisher'],
  knobs: { 'orders.events': 'outbox' },
  when: { 'orders.events': 'outbox', 'relay.reads': 'table' },
  diagram: withOutbox(),
  figure: PENDING,
  code: ['commit', 'rowsToMarkDone'],
};

export const variants: Variants = {
  title: 'Publishing',
  list: [
    {
      id: 'dual-write',
      title: 'Dual write',
      summary: 'The service stores the order and then publishes its event, with no transaction around both.',
      knobs: {},
      when: { 'orders.events': 'after' },
      code: ['commit'],
    },
    polledOutbox,
    {
      id: 'change-data-capture',
      title: 'Change data capture',
      summary:
        'A relay tails the transaction log, publishes each committed event, and saves its log position.',
      keywords: ['CDC', 'transaction log tailing'],
      knobs: { ...polledOutbox.knobs, 'relay.reads': 'log' },
      diagram: polledOutbox.diagram,
      fault: { button: 'Crash the broker for 1.4 s', inputs: ['0s..1.4s crash broker'] },
      figure: PENDING,
      code: ['positionToSave', 'commit'],
    },
  ],
};
