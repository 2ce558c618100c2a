import type { Guide } from '../../scenario/formats/guides/guide';

export const guide: Guide = {
  id: 'talk',
  title: 'Raft: how five servers agree',
  stops: [
    {
      atSec: 0.1,
      caption: 'Five servers must agree on every write. There is no leader yet.',
      pace: 0.05,
      notes:
        'One server can lose your data, so we keep five replicas. Now somebody has to decide the order of the writes. Point at the arcs. Each is a timer of random length, the election timeout. Watch what happens when one expires.',
      shows: [
        { node: 's1', mode: 'follower' },
        { node: 's2', mode: 'follower' },
        { node: 's3', mode: 'follower' },
        { node: 's4', mode: 'follower' },
        { node: 's5', mode: 'follower' },
      ],
    },
    {
      atSec: 0.4,
      caption: 'The election timeouts of s3 and s5 expired. Both request votes.',
      step: true,
      pace: 0.005,
      notes:
        'A server that requests votes is a candidate. Elections are numbered, and the number is called the term. Each server has one vote per term, and a candidate votes for itself. To win it needs a majority: three of five. The envelope is the next message: press N to deliver it.',
      shows: [
        { node: 's3', mode: 'candidate' },
        { node: 's5', mode: 'candidate' },
      ],
    },
    {
      atSec: 0.4212,
      caption: 's1 has given its vote to s5. So it will reject this request from s3.',
      step: true,
      pace: 0.01,
      notes:
        'Read the column of votes. Each server voted for the candidate whose request came first. A server saves its vote on disk before it responds, so not even a restart gives it a second one.',
      shows: [
        { node: 's1', mode: 'follower' },
        { node: 's3', mode: 'candidate' },
      ],
    },
    {
      atSec: 0.456,
      caption: 'Each candidate needs one more vote. The last one is on its way to s5.',
      step: true,
      pace: 0.05,
      notes: 'A candidate counts only the responses that have arrived. Press N to deliver the deciding vote.',
      shows: [
        { node: 's3', mode: 'candidate' },
        { node: 's5', mode: 'candidate' },
      ],
    },
    {
      atSec: 0.8,
      caption: 's5 won a majority. Its heartbeats keep resetting the other timers.',
      look: { nodes: ['s5'] },
      notes:
        'Two candidates cannot both get three of five votes. So a term has at most one leader. The leader sends a small message ten times a second, the heartbeat. As long as it arrives, no follower starts an election.',
      shows: [
        { node: 's5', mode: 'leader' },
        { node: 's3', mode: 'follower' },
      ],
    },
    {
      atSec: 1.6,
      caption: 'The leader replicates each write. It is committed once a majority has it.',
      look: { views: ['log-grid'] },
      pace: 0.05,
      notes:
        'Each row is the log of one server: its list of writes, in order. The leader appends a write and sends it to all. It responds to the client when three servers have stored it. Committed means that this write will never be lost.',
      shows: [{ metric: 's5.commitIndex', stat: 'now', atLeast: 2 }],
    },
    {
      atSec: 2,
      caption: 'Every request goes through the leader. What if it dies?',
      pace: 0.05,
      task: { says: 'Crash the leader, s5.', does: 'crash s5' },
      notes:
        'This looks like a single point of failure. There is no operator here, and no monitor that watches the servers. They have only their timers and their messages.',
      shows: [{ node: 's5', mode: 'leader' }],
    },
    {
      atSec: 2.2,
      caption: 'The leader is gone, and nobody tells the others.',
      pace: 0.05,
      question: {
        asks: 'Who becomes leader next?',
        answers: [
          { text: 's1', node: 's1', when: [{ node: 's1', mode: 'leader' }] },
          { text: 's2', node: 's2', when: [{ node: 's2', mode: 'leader' }] },
          { text: 's3', node: 's3', when: [{ node: 's3', mode: 'leader' }] },
          { text: 's4', node: 's4', when: [{ node: 's4', mode: 'leader' }] },
        ],
      },
      notes:
        'Ask for a show of hands. Give a hint: look for the shortest arc. A follower cannot tell a dead leader from a slow network. It only notices the silence.',
      shows: [
        { node: 's5', up: false },
        { node: 's1', mode: 'follower' },
        { node: 's2', mode: 'follower' },
        { node: 's3', mode: 'follower' },
        { node: 's4', mode: 'follower' },
      ],
    },
    {
      atSec: 2.5,
      caption: 's3 timed out first and won. It is the leader of term 2.',
      look: { nodes: ['s3'] },
      pace: 0.5,
      task: { says: 'Crash s2 as well.', does: 'crash s2' },
      notes:
        'That took less than half a second. The clients retry until they find the new leader. Now we test how much this cluster can take.',
      shows: [
        { node: 's3', mode: 'leader' },
        { metric: 's3.term', stat: 'now', atLeast: 2, atMost: 2 },
      ],
    },
    {
      atSec: 6,
      caption: 's2 and s5 are down, and no request has failed.',
      pace: 0.05,
      task: { says: 'Crash a third server, s3.', does: 'crash s3' },
      notes:
        'Three of five are still a majority. But now every write needs all three, so the slowest of them sets the speed. There is nothing left to spare.',
      shows: [
        { node: 's2', up: false },
        { node: 's5', up: false },
        { node: 's3', mode: 'leader' },
        { metric: 'errorsPerSec', stat: 'count', atMost: 0 },
        { metric: 'requests.completed', stat: 'count', fromSec: 4, atLeast: 5 },
      ],
    },
    {
      atSec: 6.2,
      caption: 's1 and s4 are healthy, and they can talk to each other.',
      pace: 0.5,
      question: {
        asks: 'Who is the next leader?',
        answers: [
          { text: 's1', node: 's1', when: [{ node: 's1', mode: 'leader' }] },
          { text: 's4', node: 's4', when: [{ node: 's4', mode: 'leader' }] },
          {
            text: 'Nobody',
            when: [
              { metric: 's1.leaders', stat: 'count', atMost: 0 },
              { metric: 's4.leaders', stat: 'count', atMost: 0 },
            ],
          },
        ],
      },
      notes: 'Let the room vote. Then ask everyone to watch the term numbers while the run plays.',
      shows: [
        { node: 's1', up: true },
        { node: 's4', up: true },
        { node: 's3', up: false },
      ],
    },
    {
      atSec: 9,
      caption: 'No majority, no leader. Raft stops rather than risk a wrong result.',
      task: { says: 'Restart s3.', does: 'restart s3' },
      notes:
        'Election follows election, and nobody gets a third vote. For all these two know, the other three are alive behind a broken switch and still accept writes. Waiting is the only safe choice.',
      shows: [
        { metric: 'requests.completed', stat: 'count', fromSec: 6.5, atMost: 0 },
        { metric: 's1.leaders', stat: 'count', atMost: 0 },
        { metric: 's4.leaders', stat: 'count', atMost: 0 },
      ],
    },
    {
      atSec: 11,
      caption: 'The majority is back. No committed write was lost.',
      notes:
        's3 read its term, its vote and its log from its disk. The next election had a winner, and requests succeed again. Crashes are the easy case. Next we break the network.',
      shows: [
        { node: 's1', mode: 'leader' },
        { metric: 'requests.completed', stat: 'count', fromSec: 9, atLeast: 1 },
        { promise: 'raft-committed-survives', held: true },
      ],
    },
    {
      run: {},
      atSec: 2,
      caption: 'We start again. This time the network is partitioned.',
      task: {
        says: 'Partition s4, s5 and client c1 from the rest.',
        does: 'partition s4,s5,c1 | s1,s2,s3,c2',
      },
      notes:
        'This is a partition: every server runs, but no message crosses between the sides. The leader is on ' +
        'the minority side, with one follower and one client.',
      shows: [{ node: 's5', mode: 'leader' }],
    },
    {
      atSec: 3,
      caption: 's5 and s1 both believe that they are leader.',
      look: { nodes: ['s5', 's1'] },
      question: {
        asks: 'Whose requests succeed?',
        answers: [
          {
            text: 'c1',
            node: 'c1',
            when: [
              { metric: 'c1.answered', stat: 'count', fromSec: 3, atLeast: 1 },
              { metric: 'c2.answered', stat: 'count', fromSec: 3, atMost: 0 },
            ],
          },
          {
            text: 'c2',
            node: 'c2',
            when: [
              { metric: 'c1.answered', stat: 'count', fromSec: 3, atMost: 0 },
              { metric: 'c2.answered', stat: 'count', fromSec: 3, atLeast: 1 },
            ],
          },
          {
            text: 'Both',
            when: [
              { metric: 'c1.answered', stat: 'count', fromSec: 3, atLeast: 1 },
              { metric: 'c2.answered', stat: 'count', fromSec: 3, atLeast: 1 },
            ],
          },
        ],
      },
      notes:
        'This looks like the split brain that everyone fears. Point at the terms: the two leaders have different ones. c1 can reach s5, and c2 can reach s1.',
      shows: [
        { node: 's5', mode: 'leader' },
        { node: 's1', mode: 'leader' },
        { promise: 'raft-election-safety', held: true },
      ],
    },
    {
      atSec: 5,
      caption: 'Only s1 reaches a majority. s5 can commit nothing.',
      task: { says: 'Heal the network.', does: 'heal' },
      notes:
        'The old leader can still append writes to its log. But they reach only two replicas, so it never acknowledges one to its client. A stale leader is safe. Only a majority can decide.',
      shows: [
        { metric: 'c1.answered', stat: 'count', fromSec: 3, atMost: 0 },
        { metric: 'c2.answered', stat: 'count', fromSec: 3, atLeast: 1 },
      ],
    },
    {
      atSec: 6,
      caption: 's5 saw a higher term and stepped down. It adopts the log of s1.',
      look: { views: ['log-grid'] },
      notes:
        'Every message carries a term, and the higher term wins. The new leader overwrites whatever s5 had not committed. No client was told that those writes were done, so no invariant is violated.',
      shows: [
        { node: 's5', mode: 'follower' },
        { node: 's1', mode: 'leader' },
        { promise: 'raft-log-matching', held: true },
        { promise: 'raft-linearizable', held: true },
      ],
    },
    {
      run: { inputs: ['1s crash s3', '4s crash s5', '4.05s restart s3', '4.1s do s3 forceTimeout'] },
      atSec: 4.11,
      caption: 'A new run: s3 missed many writes. The leader dies, and s3 requests votes first.',
      step: true,
      question: {
        asks: 'Does s3 become leader?',
        answers: [
          { text: 'Yes, it was first', when: [{ node: 's3', mode: 'leader' }] },
          { text: 'No', when: [{ metric: 's3.leaders', stat: 'count', atMost: 0 }] },
        ],
      },
      notes:
        's3 was down for three seconds: point at its short log. We have just seen that a leader overwrites the logs of others. If s3 wins, committed writes disappear.',
      shows: [
        { node: 's3', mode: 'candidate' },
        { node: 's5', up: false },
        { metric: 's3.logEntries', stat: 'now', atMost: 6 },
        { metric: 's4.logEntries', stat: 'now', atLeast: 10 },
      ],
    },
    {
      atSec: 5,
      caption: 's4 won. Nobody votes for a log that is behind their own.',
      notes:
        'This is the heart of Raft. A committed write is on a majority. A winner needs votes from a majority. Any two majorities share a server, and that server rejects a candidate that lacks the write.',
      shows: [
        { node: 's4', mode: 'leader' },
        { promise: 'raft-leader-completeness', held: true },
      ],
    },
    {
      run: {
        inputs: [
          '2s crash s5',
          '2.1s do s1 alignTimer',
          '2.1s do s2 alignTimer',
          '2.1s do s3 alignTimer',
          '2.1s do s4 alignTimer',
        ],
      },
      atSec: 2.5,
      caption: 'A last run: all timers expire together. Each server votes for itself.',
      notes:
        'We forced this bad luck. It is called a split vote: four candidates with one vote each. With a fixed timeout it could repeat for ever.',
      shows: [
        { node: 's1', mode: 'candidate' },
        { node: 's2', mode: 'candidate' },
        { node: 's3', mode: 'candidate' },
        { node: 's4', mode: 'candidate' },
      ],
    },
    {
      atSec: 3.3,
      caption: 'Random timers break the tie. Majorities keep the data safe.',
      notes:
        'Each server drew a new timeout, and s1 was first. Sum up: one leader per term, a majority for each write, and no vote for an outdated log. The trade-off is a round trip for every write, and no service without a majority.',
      shows: [
        { node: 's1', mode: 'leader' },
        { promise: 'raft-committed-survives', held: true },
      ],
    },
  ],
};
