/** The example of a talk across labs. Each failure is a healthy system that plays on into its fault, and then the fix. */
import type { Fact } from '../../scenario/formats/guides/guide';
import type { RunSlide, Talk } from '../../scenario/formats/talks/talk';
import { lesson as stampedeLesson } from '../cache-stampede/lesson';
import { lesson as paymentLesson } from '../idempotency/lesson';
import { lesson as balancerLesson } from '../load-balancing/lesson';
import { lesson as replicaLesson } from '../replication/lesson';
import { lesson as retryLesson } from '../retries/lesson';

const count = (metric: string, value: number, fromSec = 0): Fact => ({
  metric,
  stat: 'count',
  fromSec,
  atLeast: value,
  atMost: value,
});
const level = (metric: string, value: number): Fact => ({
  metric,
  stat: 'now',
  atLeast: value,
  atMost: value,
});

const balancer = { lab: 'load-balancing', knobs: balancerLesson.opening };
const slowServer = { ...balancer, inputs: ['10.1s slow s3 5'], atSec: 18 };
const SLOW_SERVER: RunSlide[] = [
  {
    ...balancer,
    atSec: 10,
    caption: 'Four servers take turns. What if one of them gets slow?',
    notes:
      'A dead server is the easy case, since everybody notices. This one stays up and becomes five times slower. Ask the room what the load balancer will do.',
    shows: [count('errorsPerSec', 0)],
  },
  {
    ...slowServer,
    playsOn: true,
    pace: 2,
    caption: 's3 still gets every fourth request. 34 wait in its queue.',
    notes:
      'Round robin does not look at load. s3 passes its health checks, while requests time out in its queue.',
    shows: [level('s3.queueLength', 34), count('errorsPerSec', 33)],
  },
  {
    ...slowServer,
    knobs: { ...balancer.knobs, ...balancerLesson.cure.knobs },
    caption: 'The same fault with least connections: s3 gets only what it can take.',
    notes:
      'The balancer now counts the requests in flight at each server. A slow server holds its requests longer, so it gets fewer.',
    shows: [{ metric: 's3.queueLength', stat: 'now', atMost: 2 }],
  },
];

const retries = { lab: 'retries', knobs: retryLesson.opening };
const stall = { ...retries, inputs: ['10.1s..12.1s slow api 1000'] };
const RETRY_STORM: RunSlide[] = [
  {
    ...retries,
    atSec: 10,
    caption: 'api can serve 50 req/s and gets 30. Clients retry after a timeout.',
    notes:
      'Three attempts and a timeout of one second: this would pass any code review. Now api stalls for two seconds, as in a long garbage collection.',
    shows: [
      count('clients.retries', 0),
      { metric: 'api.requests.completed', stat: 'rate', atLeast: 27, atMost: 33 },
    ],
  },
  {
    ...stall,
    atSec: 12.2,
    playsOn: true,
    pace: 0.7,
    caption: 'api stalled for two seconds. Now it works at full speed again.',
    notes:
      'Nothing is broken any more, and api has capacity to spare. Ask for a show of hands: how long until it has caught up?',
    shows: [{ metric: 'api.queueLength', stat: 'now', atLeast: 50 }],
  },
  {
    ...stall,
    atSec: 24,
    playsOn: true,
    pace: 3,
    caption: 'It does not catch up. Timeouts cause retries, and retries cause timeouts.',
    notes:
      'api is fully busy with requests whose callers have left. A failure that outlives its trigger like this is called metastable.',
    shows: [
      count('clients.requests.completed', 0, 13),
      { metric: 'api.servedLate', stat: 'rate', fromSec: 14, atLeast: 48 },
    ],
  },
  {
    ...stall,
    knobs: { ...retries.knobs, ...retryLesson.cure.knobs },
    atSec: 24,
    caption: 'The same stall with a retry budget: api recovers by itself.',
    notes:
      'Each retry costs a token, and only new requests earn tokens. A rare failure still gets its retry. When everything fails, the retries stop.',
    shows: [count('clients.requests.timedOut', 0, 20), { metric: 'api.queueLength', stat: 'now', atMost: 5 }],
  },
  {
    lab: 'retries',
    compare: true,
    curve: { situation: 'overload', over: 'load' },
    atSec: 0,
    caption: 'From what load on do retries make a stall worse?',
    notes:
      'Ask for a guess before you press. An idle server absorbs the retries, so they hide the stall. A busy one cannot, and a budget only limits the damage.',
  },
];

const cache = { lab: 'cache-stampede', knobs: stampedeLesson.opening };
const expiry = { ...cache, inputs: ['10.1s do cache expire'], atSec: 11.1 };
const STAMPEDE: RunSlide[] = [
  {
    ...cache,
    atSec: 10,
    caption: 'A cache serves the home page, so the database is idle.',
    notes:
      'Building the page takes the database a second. Nobody minds, since it hardly ever has to. Now the entry expires.',
    shows: [count('db.requests.arrived', 0, 3)],
  },
  {
    ...expiry,
    playsOn: true,
    pace: 0.3,
    caption: 'One entry expires. The database gets 37 queries for the same page.',
    notes:
      'There is no fault at all here. Every reader misses until the first query returns, and each does the sensible thing.',
    shows: [count('db.requests.arrived', 37, 10)],
  },
  {
    ...expiry,
    knobs: { ...cache.knobs, ...stampedeLesson.cure.knobs },
    caption: 'With a lock on the key, one reader loads it and the others wait.',
    notes: 'The trade-off: if that one load is lost, all readers wait until the lock expires.',
    shows: [count('db.requests.arrived', 1, 10)],
  },
];

const payments = { lab: 'idempotency', knobs: paymentLesson.opening };
const lostResponses = { ...payments, inputs: ['10.1s..11.1s cut pay1->clients'], atSec: 13.1 };
const DOUBLE_CHARGE: RunSlide[] = [
  {
    ...payments,
    atSec: 10,
    caption: 'Customers pay. Without a response, their app retries.',
    notes:
      'So far we have lost only time. Now the network loses responses for one second. The requests still arrive.',
    shows: [count('ledger.chargedAgain', 0)],
  },
  {
    ...lostResponses,
    playsOn: true,
    pace: 0.7,
    caption: 'Responses were lost for one second: 20 double charges.',
    notes:
      'A timeout does not tell the app whether the payment went through. And the server cannot tell a retry from a second payment.',
    shows: [count('ledger.chargedAgain', 20)],
  },
  {
    ...lostResponses,
    knobs: { ...payments.knobs, ...paymentLesson.cure.knobs },
    caption: 'With an idempotency key, a retry gets the first result. Nobody pays twice.',
    notes: 'The app makes one key for each payment, and sends the same key with every attempt.',
    shows: [count('ledger.chargedAgain', 0), { metric: 'clients.retries', stat: 'count', atLeast: 1 }],
  },
];

const replicas = { lab: 'replication', look: { picture: replicaLesson.picture?.opening } };
const failover = { ...replicas, inputs: ['11.4s crash db1'], atSec: 14.7 };
const LOST_WRITES: RunSlide[] = [
  {
    ...replicas,
    atSec: 10,
    caption: 'The primary says “saved” at once, and copies the write to its replicas later.',
    notes:
      'This is asynchronous replication. There are three copies and an automatic failover. Ask the room whether a crash can lose data.',
    shows: [count('lostWrites', 0)],
  },
  {
    ...failover,
    playsOn: true,
    caption: 'The failover worked. Three acknowledged writes are gone.',
    notes:
      'They were only on the primary when it crashed. Each of these users was told that their change was saved.',
    shows: [count('lostWrites', 3)],
  },
  {
    ...failover,
    knobs: replicaLesson.cure.knobs,
    caption: 'If the primary waits for a replica first, the same crash loses nothing.',
    notes: 'Each write now takes a round trip longer. The next slide shows what else waiting costs.',
    shows: [count('lostWrites', 0)],
  },
  {
    lab: 'replication',
    compare: true,
    atSec: 0,
    caption: 'So should the primary always wait for its replicas?',
    notes:
      'Before each press, ask for a show of hands: which mode is best in the next column? Then read along the rows: each has a strength and a cost. One question is left: who decides which replica takes over?',
  },
];

const CONSENSUS: RunSlide[] = [
  {
    lab: 'raft',
    atSec: 2,
    caption: 'In Raft, a write counts once three of five servers have it.',
    notes:
      'The servers choose their leader themselves, also by a majority. Any two majorities share a server. Now the leader crashes.',
    shows: [{ node: 's5', mode: 'leader' }],
  },
  {
    lab: 'raft',
    inputs: ['2.001s crash s5'],
    atSec: 2.9,
    playsOn: true,
    pace: 0.2,
    caption: 'The leader crashed. s3 won a majority, and has every committed write.',
    notes:
      'A server does not vote for a candidate whose log is behind its own. With time left, click the new leader and crash it too. Home leads back.',
    shows: [
      { node: 's3', mode: 'leader' },
      { promise: 'raft-leader-completeness', held: true },
    ],
  },
];

export const talk: Talk = {
  title: 'How systems fail',
  slides: [
    {
      title: 'How systems fail',
      subtitle: 'Small faults, and what makes them large',
      notes:
        'Every picture in this talk is a running simulation. Each fix gets the same seed and the same fault as the failure before it.',
    },
    ...SLOW_SERVER,
    ...RETRY_STORM,
    ...STAMPEDE,
    ...DOUBLE_CHARGE,
    ...LOST_WRITES,
    ...CONSENSUS,
    {
      title: 'The fault was small each time',
      subtitle: 'What does your system do next when something is slow, lost or late?',
      notes:
        'A slow server, a short stall, an expired entry, a lost response, one crash. The damage came from how the rest of the system reacted.',
    },
  ],
};
