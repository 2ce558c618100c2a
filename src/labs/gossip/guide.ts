import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'tour',
  title: 'How a cluster detects a failed member',
  stops: [
    {
      atSec: 3,
      caption: '30 members each keep a membership list. Every list says that all are alive.',
      text: 'Each second, every member probes one other: it sends a ping. Each arrow is one.',
      notes:
        'A new run, with suspicion on. There is no central list: each member has its own, and the lists can differ. Each member sends one probe a second, however large the group is. We crash m7, and follow the update.',
      task: { says: 'Crash m7.', does: 'crash m7' },
      shows: [
        { metric: 'turnedSuspected', stat: 'count', atMost: 0 },
        { metric: 'probes', stat: 'rate', atLeast: 30, atMost: 30 },
      ],
    },
    {
      atSec: 7,
      caption: 'A probe of m7 failed, so some members suspect it. Requests to m7 still fail.',
      text: 'Updates are piggybacked on the probes. If m7 were running, it could refute the suspicion now.',
      notes:
        'Filled members suspect m7. The pale ones have not heard it yet. There is no broadcast: each passes the update on with its next probes. Watch the rest change colour.',
      look: { nodes: ['m7'] },
      pace: 2,
      shows: [
        { metric: 'turnedSuspected', stat: 'count', atLeast: 3, atMost: 28 },
        { metric: 'turnedDead', stat: 'count', atMost: 0 },
        { metric: 'errorsPerSec', stat: 'count', atLeast: 1 },
      ],
    },
    {
      atSec: 24,
      caption: 'm7 never refuted it. It is dead in all 29 lists, and no request fails any more.',
      text: 'Until then, members forwarded requests to m7, and those failed.',
      notes:
        'The suspicion timeout expired, so one member declared m7 dead. That spread in the same way. Now all lists agree, without any leader, and nobody sends requests to m7. A crash is the easy case.',
      look: { nodes: ['m7'] },
      shows: [
        { metric: 'turnedDead', stat: 'count', atLeast: 29, atMost: 29 },
        { metric: 'errorsPerSec', stat: 'count', atLeast: 1 },
        { metric: 'errorsPerSec', stat: 'count', fromSec: 14, atMost: 0 },
      ],
    },
    {
      run: {},
      atSec: 3,
      caption: 'We start again, and all are healthy. Next, m7 will keep running, but very slowly.',
      notes:
        'Ask for a show of hands. Give a hint: m7 also probes the others, and it has to process their acks in time.',
      look: { nodes: ['m7'] },
      pace: 2,
      task: { says: 'Slow m7 down by a factor of 500.', does: 'slow m7 500' },
      question: {
        asks: 'Who will be suspected?',
        answers: [
          { text: 'Only m7', when: [{ metric: 'm7.accusations', stat: 'count', atMost: 0 }] },
          { text: 'Healthy members too', when: [{ metric: 'm7.accusations', stat: 'count', atLeast: 1 }] },
        ],
      },
      shows: [{ metric: 'turnedSuspected', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 18,
      caption: 'm7 reads acks too late, and suspects healthy members. See its row in the table.',
      text: 'A row is the list of one member. Each cross is a failed probe. Many crosses in one row mean that the prober itself is unhealthy.',
      notes:
        'A row is what one member believes, and a column is what all believe of one member. Point at the column of m7: all call it dead. Then point at its row: each cross is a healthy member that m7 suspects. Some suspicions have spread, and fill other columns.',
      look: { views: ['board'], nodes: ['m7'] },
      shows: [
        { metric: 'm7.suspected', stat: 'now', atLeast: 8 },
        { metric: 'm7.accusations', stat: 'count', atLeast: 12 },
        { metric: 'refutations', stat: 'count', atLeast: 8 },
      ],
    },
    {
      run: { knobs: { 'members.stretches': true } },
      atSec: 3,
      caption: 'We start again, with a new rule: a member will wait longer after each failed probe.',
      notes:
        'The idea: if many of my probes fail, perhaps I am the unhealthy one. So I slow down. The table is clear now. We make m7 slow again: watch its row.',
      look: { views: ['board'], nodes: ['m7'] },
      pace: 2,
      task: { says: 'Slow m7 down by a factor of 500.', does: 'slow m7 500' },
      shows: [{ metric: 'turnedSuspected', stat: 'count', atMost: 0 }],
    },
    {
      atSec: 18,
      caption: 'The others still declare m7 dead. But m7 now suspects only a few of them.',
      text: 'Trade-off: a member that waits longer also detects a real crash later.',
      notes:
        'Compare the row of m7 with the run before: far fewer crosses. Trade-off: a member that waits longer also detects a real crash later. Sum up: gossip needs no leader, but for some seconds the lists differ. So do not choose a leader or grant a lock by it.',
      look: { views: ['board'], nodes: ['m7'] },
      shows: [
        { metric: 'm1.dead', stat: 'now', atLeast: 1 },
        { metric: 'm7.suspected', stat: 'now', atMost: 5 },
        { metric: 'm7.accusations', stat: 'count', atMost: 5 },
      ],
    },
  ],
};
