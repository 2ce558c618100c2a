import type { CureBeats } from '../../scenario/beats';

export const beats: CureBeats = {
  opening: {
    'reader.policy': 'unbounded',
    'inner.policy': 'unbounded',
    'reader.bound': 36,
    'inner.bound': 12,
  },
  invitation: {
    is: 'Items pass through reader, parser and writer. Each takes all that comes: no buffer has a limit.',
    try: 'Slow writer. Where do the items go?',
  },
  chart: { says: 'piled up at writer' },
  break: {
    button: 'Slow the writer',
    inputs: ['0s slow writer 10'],
    words: {
      trouble: 'writer is ten times slower',
      during: '{writer} is slow, but {parser} keeps sending. Piled up at {writer}: {#total item|items}.',
      outcome: 'Nobody tells {parser} to slow down. So {#total items} pile up in the memory of {writer}.',
    },
  },
  harm: { says: 'items piled up at the writer', metric: 'writer.buffered', stat: 'last', toSec: 5 },
  cure: {
    button: 'Push back',
    knobs: { 'reader.policy': 'shed', 'inner.policy': 'credits' },
    setting: 'backpressure',
    words: {
      during:
        'Now a stage sends only what the next asks for. At {writer}: {#total.before without backpressure}, {#total with it}.',
      outcome:
        'A full stage makes the one before it wait. Items at {writer}: {#total.before without backpressure}, {#total with it}.',
    },
  },
  price: {
    button: 'What does it cost?',
    figure: { says: 'items refused', metric: 'reader.refused', stat: 'count', toSec: 9 },
    words: {
      during:
        'The pressure ends at the door: a full {reader} refuses. Refused: {#total.before without backpressure}, {#total with it}.',
      outcome:
        'The price: {reader} is full, and says no to {clients}. Items refused: {#total.before without backpressure}, {#total with it}.',
    },
  },
};
