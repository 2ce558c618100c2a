import { withDisplay } from '../../display/index';
import { clash } from './clash';
import { dial, summary, inspect, log, machinesOf, member } from './summary';
import { steps } from './letters';
import { election } from './votes';
import { replication } from './lag';
import { whyWaiting } from './waits';
import { kind } from './index';

export const displayed = withDisplay(kind, {
  glyph: 'server',
  summary,
  inspect,
  mainFields: ['role', 'term', 'votedFor', 'commitIndex', 'lastEntry'],
  machines: machinesOf,
  dial,
  pictures: [log, member, election, clash],
  steps,
  narration: {
    whyWaiting,
    replication,
    spare: 'a majority of the servers is enough',
    leads: { mode: 'leader', says: 'is the leader' },
    events: [
      { metric: 'overwritten', one: 'log entry was overwritten', many: 'log entries were overwritten' },
      {
        metric: 'splitVotes',
        one: 'candidacy has failed',
        many: 'candidacies have failed',
      },
    ],
  },
});
