import type { KnobValues } from '../../scenario/model/build';
import type { Variant, Variants } from '../../scenario/lab/variants';
import { LOST, situations } from './situations';

const VECTOR = {
  title: 'Vector: Buffering model',
  url: 'https://github.com/vectordotdev/vector/blob/1be665607246ab9043029883d3e1e0aa867d1d67/website/content/en/docs/architecture/buffering-model.md',
};

const inAllStages = (policy: string): KnobValues => ({ 'reader.policy': policy, 'inner.policy': policy });

/** Credits between the stages, for clients that take none. */
export const REJECT_AT_EDGE: KnobValues = { 'reader.policy': 'shed', 'inner.policy': 'credits' };

export const credits: Variant = {
  id: 'credits',
  title: 'Credits',
  summary:
    'A sender sends only the items that were requested, and only clients that take no credits are rejected.',
  brief: 'Producers send only on request.',
  chooseWhen: {
    says: 'producers can slow down, but not block',
    source: {
      title: 'Reactive Streams',
      url: 'https://github.com/reactive-streams/reactive-streams-jvm/blob/v1.0.4/README.md',
    },
  },
  keywords: ['credit-based flow control'],
  knobs: { ...inAllStages('credits'), 'clients.takesCredits': true },
  when: { 'reader.policy': ['shed', 'credits'], 'inner.policy': 'credits' },
  code: ['requestItems', 'offer'],
};

export const variants: Variants = {
  title: 'Strategy',
  question: 'What should a full queue do?',
  situations,
  given: ['reader.bound', 'inner.bound'],
  otherTitle: 'Mixed',
  figure: {
    says: 'accepted items lost',
    metric: LOST,
    stat: 'count',
    toSec: 15,
  },
  list: [
    {
      id: 'unbounded',
      title: 'Unbounded queue',
      summary: 'Each stage queues every item that arrives, for as long as its memory lasts.',
      brief: 'Queues until memory runs out.',
      chooseWhen: {
        says: 'bursts are short, and memory is ample',
        source: {
          title: 'Java: ThreadPoolExecutor',
          url: 'https://github.com/openjdk/jdk/blob/10f59695cf4d1e578450564d6bf84589b7ac4e93/src/java.base/share/classes/java/util/concurrent/ThreadPoolExecutor.java',
        },
      },
      exception: { kind: 'baseline', says: 'Lasting overload ends in a crash.' },
      knobs: {},
      when: inAllStages('unbounded'),
      code: ['offer'],
    },
    credits,
    {
      id: 'blocking',
      title: 'Blocking',
      summary: 'An item waits outside a full buffer, and its sender is blocked until a slot is free.',
      brief: 'Producers wait for a free slot.',
      chooseWhen: { says: 'nothing may be lost, and threads can wait', source: VECTOR },
      keywords: ['blocking queue'],
      exception: { kind: 'unmeasured', says: 'Simple, but ties up producers’ threads.' },
      knobs: { ...inAllStages('block'), 'clients.maxInFlight': 8 },
      when: inAllStages('block'),
      code: ['offer'],
    },
    {
      id: 'drop-newest',
      title: 'Drop newest',
      summary: 'A full buffer discards the item that arrives, and does not tell its sender.',
      brief: 'Silently drops what arrives.',
      chooseWhen: { says: 'items are of low value, like debug logs', source: VECTOR },
      keywords: ['tail drop'],
      exception: { kind: 'unmeasured', says: 'Simplest; keeps what is queued.' },
      knobs: inAllStages('dropNewest'),
      code: ['offer'],
    },
    {
      id: 'drop-oldest',
      title: 'Drop oldest',
      summary:
        'A full buffer discards the item that has waited longest, to make room for the one that arrives.',
      brief: 'Silently drops the oldest item.',
      chooseWhen: {
        says: 'only the latest values matter',
        source: {
          title: 'Kotlin: BufferOverflow.DROP_OLDEST',
          url: 'https://kotlinlang.org/api/kotlinx.coroutines/kotlinx-coroutines-core/kotlinx.coroutines.channels/-buffer-overflow/-d-r-o-p_-o-l-d-e-s-t/',
        },
      },
      keywords: ['head drop'],
      knobs: inAllStages('dropOldest'),
      code: ['offer'],
    },
    {
      id: 'load-shedding',
      title: 'Load shedding',
      summary: 'A full buffer rejects the item that arrives, and its sender gets an error at once.',
      brief: 'Rejects, and tells the producer.',
      chooseWhen: {
        says: 'producers cannot wait, but handle errors',
        source: {
          title: 'Google SRE book: Addressing Cascading Failures',
          url: 'https://sre.google/sre-book/addressing-cascading-failures/',
        },
      },
      knobs: inAllStages('shed'),
      when: inAllStages('shed'),
      code: ['offer'],
    },
  ],
};
