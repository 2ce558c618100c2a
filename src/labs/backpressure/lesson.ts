import type { FixLesson } from '../../scenario/lab/lesson';
import { SLOW_WRITER } from './situations';
import { credits, variants } from './variants';

const unbounded = {
  'reader.policy': 'unbounded',
  'inner.policy': 'unbounded',
  'reader.bound': 36,
  'inner.bound': 12,
};
const opening = { ...unbounded, 'writer.memoryMb': 5, 'clients.arrivals': 'even' };

export const lesson: FixLesson = {
  opening,
  variants,
  invitation: {
    is: 'Items pass through reader, parser and writer. Each has an unbounded queue.',
    try: 'Slow the writer. Where do the items go?',
  },
  break: {
    button: 'Slow the writer',
    inputs: SLOW_WRITER,
    words: {
      trouble: 'writer is ten times slower',
      during: '{writer} is slow, but {parser} keeps sending. Items lost for lack of memory so far: {#total}.',
      outcome:
        'Items piled up at {writer} until it ran out of memory. {#total items} are lost, although they were accepted.',
    },
  },
  impact: { says: 'items lost', metric: '{reader,parser,writer}.itemsLost', stat: 'count', toSec: 5 },
  cure: {
    button: 'Add backpressure',
    knobs: credits.knobs,
    setting: 'backpressure',
    words: {
      during:
        'Now a stage sends only when it has credits. Items lost: {#total.before without backpressure}, {#total with it}.',
      outcome:
        'A stage takes only what fits, so its sender waits. Items lost: {#total.before without backpressure}, {#total with it}.',
    },
  },
  price: {
    button: 'Show the trade-off',
    figure: { says: 'items not sent', metric: 'clients.notSent', stat: 'count', toSec: 9 },
    words: {
      during:
        'A full {reader} gives no credits, so {clients} wait. Not sent: {#total.before without backpressure}, {#total with it}.',
      outcome:
        'Trade-off: {clients} must slow down to the pace of {writer}. Not sent: {#total.before without backpressure}, {#total with it}.',
    },
  },
};
