import type { Counted } from '../../scenario/lab/lesson';
import type { Variant, Variants } from '../../scenario/lab/variants';
import { withOutbox } from './picture';
import { DEBEZIUM, situations } from './situations';

const PENDING: Counted = { says: 'events pending', metric: 'database.outbox', stat: 'last', isCost: true };

export const polledOutbox: Variant = {
  id: 'polled-outbox',
  title: 'Polled outbox',
  summary:
    'One transaction stores the order and its event, and a relay polls the table for events to publish.',
  brief: 'Polls a table; may send twice.',
  chooseWhen: {
    says: 'you have only SQL, and events can wait',
    source: {
      title: 'Richardson: Polling publisher',
      url: 'https://microservices.io/patterns/data/polling-publisher.html',
    },
  },
  keywords: ['polling publisher'],
  knobs: { 'orders.events': 'outbox' },
  when: { 'orders.events': 'outbox', 'relay.reads': 'table' },
  diagram: withOutbox(),
  figure: PENDING,
  code: ['commit', 'rowsToMarkDone'],
};

export const variants: Variants = {
  title: 'Publishing',
  question: 'Which way to publish events copes best?',
  situations,
  list: [
    {
      id: 'dual-write',
      title: 'Dual write',
      summary: 'The service stores the order and then publishes its event, with no transaction around both.',
      brief: 'Commits, then sends the event.',
      exception: { kind: 'baseline', says: 'It needs no relay, but can lose events.' },
      expectedFailures: [{ of: ['no-event-lost'], why: 'A fault between its two writes loses the event.' }],
      unused: { nodes: ['relay'], views: [] },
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
      brief: 'Tails the DB log; may send twice.',
      chooseWhen: { says: 'events must leave within milliseconds', source: DEBEZIUM },
      keywords: ['CDC', 'transaction log tailing'],
      knobs: { ...polledOutbox.knobs, 'relay.reads': 'log' },
      diagram: polledOutbox.diagram,
      fault: { button: 'Crash the broker for 1.4 s', inputs: ['0s..1.4s crash broker'] },
      figure: PENDING,
      code: ['positionToSave', 'commit'],
    },
  ],
};
