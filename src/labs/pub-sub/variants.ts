import type { Opening } from '../../scenario/lab/types';
import type { Variant, Variants } from '../../scenario/lab/variants';
import { situations } from './situations';

export const diagram: Opening = {
  cards: ['shops', 'mail', 'broker', 'screen', 'stock', 'phone'],
  columns: [1, 3, 2],
  opened: [{ id: 'mail' }, { id: 'broker', high: 1.8, apart: 90 }, { id: 'screen' }],
};

export const durable: Variant = {
  id: 'durable',
  title: 'Durable',
  summary: 'The broker keeps a queue for the subscriber, and deletes each message only after its ack.',
  brief: 'Its own queue, kept until acked.',
  chooseWhen: {
    says: 'no message may be missed while offline',
    source: {
      title: 'Enterprise Integration Patterns: Durable Subscriber',
      url: 'https://www.enterpriseintegrationpatterns.com/patterns/messaging/DurableSubscription.html',
    },
  },
  keywords: ['durable subscription'],
  knobs: { 'screen.subscription': 'durable' },
  figure: { says: 'copies queued', metric: 'broker.waiting', stat: 'last', isCost: true },
  code: ['offer', 'disconnect'],
};

export const variants: Variants = {
  title: 'Subscription of screen',
  question: 'Which subscription copes best?',
  situations,
  list: [
    {
      id: 'ephemeral',
      title: 'Ephemeral',
      summary: 'The subscriber gets only the messages that are published while it is connected.',
      brief: 'Nothing is kept while offline.',
      chooseWhen: {
        says: 'the next message soon replaces a lost one',
        source: {
          title: 'NATS: When to use Core NATS',
          url: 'https://github.com/nats-io/nats.docs/blob/98856081c884/using-nats/jetstream/develop_jetstream.md',
        },
      },
      keywords: ['ephemeral subscription'],
      knobs: {},
      when: { 'screen.subscription': 'ephemeral' },
      code: durable.code,
    },
    durable,
    {
      id: 'resuming',
      title: 'Resuming',
      summary:
        'The subscriber reconnects with its last position, and gets the later messages from a shared history.',
      brief: 'Replays a shared, bounded history.',
      chooseWhen: {
        says: 'many clients disconnect, but only briefly',
        source: {
          title: 'Centrifugo: Missed messages recovery',
          url: 'https://centrifugal.dev/docs/tutorial/recovery',
        },
      },
      keywords: ['resumable subscription', 'Last-Event-ID'],
      knobs: { 'screen.subscription': 'resuming' },
      fault: { button: 'Kill screen for 1.8 s', inputs: ['0s..1.8s kill screen'] },
      figure: {
        title: 'Gaps after the replay',
        says: 'messages not recovered',
        metric: 'screen.missed',
        stat: 'count',
      },
      code: ['reconnect', 'offer', 'disconnect'],
    },
  ],
};
