import type { Fact, Guide } from '../../scenario/formats/guides/guide';
import { BY_HAND, DUEL, RIVALS } from './experiments';

const exactly = (metric: string, count: number): Fact => ({
  metric,
  stat: 'count',
  atLeast: count,
  atMost: count,
});
const learnt = (id: string, slots: number): Fact => ({
  metric: `${id}.learnt`,
  stat: 'now',
  atLeast: slots,
  atMost: slots,
});

export const guide: Guide = {
  id: 'tour',
  title: 'Why can only one value win?',
  stops: [
    {
      atSec: 3,
      caption: 'Five servers fill a log. Each row is a vote on one slot of it.',
      text: 'The leader proposes a value, and the servers vote by accepting it. With three votes the value is chosen.',
      shows: [
        { node: 's4', mode: 'leader' },
        { metric: 's4.learnt', stat: 'now', atLeast: 4 },
      ],
    },
    {
      run: { knobs: BY_HAND, inputs: ['100ms do s1 propose'] },
      atSec: 0.11,
      step: true,
      caption: 'We start again, with three servers. s1 wants “apple” in the first slot.',
      text: 'A ballot is a numbered attempt to fill a slot. Phase 1 is prepare and promise, phase 2 is accept. Deliver each message.',
      shows: [exactly('ballotsStarted', 1)],
    },
    {
      run: { knobs: BY_HAND, inputs: ['100ms do s1 propose', '350ms do s3 propose'] },
      atSec: 0.2,
      step: true,
      caption: 'Once more, up to the votes. A majority has chosen apple, but nobody knows yet.',
      text: 'The votes are still on their way to s1.',
      pace: 0.05,
      task: { says: 'Crash s1.', does: 'crash s1' },
      shows: [{ node: 's1', mode: 'leader' }, learnt('s1', 0), learnt('s2', 0), learnt('s3', 0)],
    },
    {
      atSec: 0.36,
      caption: 's1 is gone. Now s3 wants “plum” in the same slot.',
      text: 'Its ballot is higher. Deliver each message, and see which value it proposes.',
      step: true,
      pace: 0.03,
      shows: [{ node: 's1', up: false }, learnt('s3', 0)],
    },
    {
      atSec: 0.51,
      caption: 's3 had to propose apple. A promise told it of the vote for apple.',
      text: 'Each promise reports earlier votes. Any two majorities share a server, so a chosen value is always reported.',
      shows: [exactly('valuesTakenOver', 1), learnt('s3', 1), { promise: 'paxos-one-value', held: true }],
    },
    {
      run: { knobs: DUEL, inputs: RIVALS },
      atSec: 0.07,
      caption: 'We start again. s1 and s2 each start a new ballot every 100 ms.',
      text: 'Five servers are up. A message takes 30 ms.',
      pace: 0.1,
      question: {
        asks: 'Whose value is chosen?',
        answers: [
          { text: 'That of s1', when: [learnt('s1', 1), learnt('s2', 0)] },
          { text: 'That of s2', when: [learnt('s2', 1)] },
          { text: 'None', when: [learnt('s1', 0), learnt('s2', 0)] },
        ],
      },
      shows: [exactly('ballotsStarted', 2)],
    },
    {
      atSec: 0.8,
      caption: 'Each ballot cancels the one before it. Nothing is ever chosen.',
      text:
        'A livelock: Paxos is always safe, but needs one leader to make progress. So real servers ' +
        'use random timeouts.',
      shows: [{ metric: 'ballotsStarted', stat: 'count', atLeast: 15 }, exactly('wishesChosen', 0)],
    },
  ],
};
