import type { FixLesson } from '../../scenario/lesson';

export const lesson: FixLesson = {
  opening: {
    'reader.policy': 'unbounded',
    'inner.policy': 'unbounded',
    'reader.bound': 36,
    'inner.bound': 12,
    'writer.memoryMb': 5,
    'clients.arrivals': 'even',
  },
  formerly: {
    opening: {
      'reader.policy': 'unbounded',
      'inner.policy': 'unbounded',
      'reader.bound': 36,
      'inner.bound': 12,
    },
    inputs: ['0s slow writer 10'],
  },
  invitation: {
    is: 'Items pass through reader, parser and writer. Each takes all that comes, without a limit.',
    try: 'Slow the writer. Where do the items go?',
  },
  break: {
    button: 'Slow the writer',
    inputs: ['0s slow writer 10'],
    words: {
      trouble: 'writer is ten times slower',
      during: '{writer} is slow, but {parser} keeps sending. Items lost for lack of memory so far: {#total}.',
      outcome:
        'Items piled up at {writer} until it ran out of memory. {#total items} are lost, although they were accepted.',
    },
  },
  chart: { title: 'Items lost at writer' },
  impact: { says: 'items lost', metric: 'writer.itemsLost', stat: 'count', toSec: 5 },
  cure: {
    button: 'Push back',
    knobs: { 'reader.policy': 'shed', 'inner.policy': 'credits' },
    setting: 'backpressure',
    words: {
      during:
        'Now a stage sends only what the next asks for. Lost: {#total.before without backpressure}, {#total with it}.',
      outcome:
        'A stage takes only what fits, so its sender waits. Items lost: {#total.before without backpressure}, {#total with it}.',
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'items refused', metric: 'clients.requests.rejected', stat: 'count', toSec: 9 },
    words: {
      during:
        'The pressure ends at the door: a full {reader} refuses. Refused: {#total.before without backpressure}, {#total with it}.',
      outcome:
        'The price: a full {reader} refuses items, so they fail for {clients}. Refused: {#total.before without backpressure}, {#total with it}.',
    },
  },
};
