import type { Fact, Guide } from '../../scenario/formats/guides/guide';
import { BY_HAND, THREE } from './experiments';

const exactly = (metric: string, count: number): Fact => ({
  metric,
  stat: 'count',
  atLeast: count,
  atMost: count,
});
const executed = (id: string, atLeast: number, atMost?: number): Fact => ({
  metric: `${id}.executed`,
  stat: 'now',
  atLeast,
  atMost,
});
const agree = (held: boolean): Fact => ({ promise: 'pbft-agreement', held });

const BOTH_ASK = ['90ms do c1 ask', '90ms do c2 ask'];

export const guide: Guide = {
  id: 'tour',
  title: 'Why does one Byzantine fault need four replicas?',
  stops: [
    {
      atSec: 3,
      caption: 'The primary r1 gives each request a sequence number. The replicas sign that.',
      text:
        'Each row is a request that adds to a sum. Three replicas must sign it (prepare), then ' +
        'confirm it (commit).',
      shows: [{ node: 'r1', mode: 'primary' }, executed('r4', 8)],
    },
    {
      run: { knobs: BY_HAND, inputs: [...BOTH_ASK, '100ms do r1 lie'] },
      atSec: 0.13,
      step: true,
      caption: 'We start again. r1 gives the requests of c1 and c2 the same sequence number.',
      text: 'This is equivocation. Deliver each message, and see which request gets enough signatures.',
      pace: 0.04,
      shows: [exactly('equivocations', 1), executed('r1', 0, 0)],
    },
    {
      atSec: 0.3,
      caption: 'Only the request of c1 got enough signatures. r4 executes nothing.',
      text: 'Two sets of three share two replicas, and only one of those is Byzantine. r4 will catch up later.',
      shows: [exactly('equivocations', 1), executed('r2', 1), executed('r4', 0, 0), agree(true)],
    },
    {
      run: { knobs: { ...BY_HAND, ...THREE }, inputs: BOTH_ASK },
      atSec: 0.1,
      caption: 'We start again, with three replicas. A majority of signatures is enough.',
      text: 'They cannot wait for all, because a Byzantine replica may stay silent.',
      pace: 0.04,
      task: { says: 'Let r1 equivocate again.', does: 'do r1 lie' },
      question: {
        asks: 'Which request is executed as number 1 now?',
        answers: [
          { text: 'Both', when: [agree(false)] },
          { text: 'That of c1', when: [agree(true), executed('r2', 1)] },
          { text: 'Neither', when: [executed('r2', 0, 0)] },
        ],
      },
      shows: [executed('r1', 0, 0)],
    },
    {
      atSec: 0.3,
      caption: 'Both are committed. The honest replicas r2 and r3 now differ.',
      text: 'The two majorities share only the Byzantine replica. So f Byzantine faults need 3f + 1 replicas.',
      shows: [exactly('rivalsCommitted', 1), agree(false)],
    },
    {
      run: {},
      atSec: 1,
      caption: 'We start again, with four replicas. A primary can also simply stop.',
      task: { says: 'Crash r1.', does: 'crash r1' },
      shows: [{ node: 'r1', mode: 'primary' }],
    },
    {
      atSec: 3,
      caption: 'The clients retried to all replicas, and the others made r2 the primary.',
      text: 'That is a view change. It needs three signatures too, so one Byzantine replica cannot force it.',
      shows: [{ node: 'r2', mode: 'primary' }, exactly('errorsPerSec', 0), agree(true)],
    },
  ],
};
