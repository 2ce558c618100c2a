import { onOff, real, ref } from '../../../kernel/index';
import { committingParams, crashParam, type CrashPoints } from '../committing';

/** Crash points before and after every message and write for a transaction that commits. */
export const crashPoints: CrashPoints = {
  beforePrepared: { when: 'before', what: 'prepared', says: 'before logging its vote' },
  beforeVote: { when: 'before', what: 'yes', says: 'before its vote' },
  afterVote: { when: 'after', what: 'yes', says: 'after its vote' },
  beforeRecord: { when: 'before', what: 'committed', says: 'before it commits' },
  beforeDone: { when: 'before', what: 'done', says: 'after it commits' },
  afterDone: { when: 'after', what: 'done', says: 'after its last message' },
};

export const participantParams = {
  coordinator: ref({
    title: 'Coordinator',
    help: 'The node that asks this participant to prepare and sends the decision.',
    restarts: true,
  }),
  group: ref({
    title: 'Group',
    help: 'The group of all participants, including this one. It can ask them when the coordinator does not respond.',
    restarts: true,
  }),
  begins: onOff({
    title: 'Starts transactions',
    help: 'Writes of its own clients become transactions on all participants. This participant does its part first, then the coordinator asks the others.',
    default: false,
  }),
  workTimeMs: real({
    title: 'Work time',
    help: 'Time that the participant needs for its part after it has the lock.',
    unit: 'ms',
    min: 0,
    max: 10_000,
    default: 30,
    logScale: true,
  }),
  refusalRatio: real({
    title: 'No-vote rate',
    help: 'Fraction of transactions that the participant votes against, for example because goods are sold out. All participants then abort.',
    unit: '',
    min: 0,
    max: 1,
    default: 0,
    isFault: true,
  }),
  lockTimeoutMs: real({
    title: 'Lock timeout',
    help: 'How long a transaction or request waits for a lock. If too short, a busy row causes many aborts; if too long, waiting transactions hold other locks for long.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 1000,
    low: 'every transaction that has to wait for a lock would fail.',
    logScale: true,
  }),
  patienceMs: real({
    title: 'In-doubt timeout',
    help: 'How long the participant waits for the decision before it asks. With three phases the participant takes over as coordinator; the next participants wait three and five times as long.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 1800,
    low: 'the participant would ask before a decision is possible.',
    logScale: true,
  }),
  askMs: real({
    title: 'Inquiry interval',
    help: 'How long the participant waits for a response before it asks again.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 500,
    low: 'the participant would ask again before a response can arrive.',
    high: 'the participant could stay in doubt for a minute longer than necessary.',
    logScale: true,
  }),
  cooperative: onOff({
    title: 'Cooperative termination',
    help:
      'On: a participant in doubt also asks the other participants. One that knows the decision, or has not ' +
      'voted, can resolve the doubt.',
    default: true,
  }),
  logsFirst: onOff({
    title: 'Log before voting',
    help: 'On: the yes vote is on disk before it is sent. Off: a participant that crashes can forget its vote.',
    default: true,
    breaks: 'The participant votes yes before the vote is on disk.',
  }),
  keepsLocks: onOff({
    title: 'Keep locks in doubt',
    help: 'On: locks are released only when the decision is known. Off: other transactions can use data that is rolled back later.',
    default: true,
    breaks: 'The participant releases its locks as soon as it has voted.',
  }),
  decidesAlone: onOff({
    title: 'Heuristic abort',
    help: 'On: after some time in doubt, the participant aborts without the decision to release its locks. Databases call this a heuristic decision.',
    default: false,
    breaks: 'The participant aborts a transaction that may be committed elsewhere.',
  }),
  givesUpMs: real({
    title: 'Heuristic abort after',
    help: 'How long the participant stays in doubt before it aborts unilaterally.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 3000,
    low: 'the participant would never wait for a decision.',
    logScale: true,
    when: { param: 'decidesAlone', is: [true] },
  }),
  crashAt: crashParam([
    {
      value: 'beforePrepared',
      title: 'before logging its vote',
      help: 'its part is done, but its vote is not on disk',
    },
    { value: 'beforeVote', title: 'before its vote', help: 'its vote is on disk, but was not sent' },
    {
      value: 'afterVote',
      title: 'after its vote',
      help: 'it has voted yes and must ask for the decision after its restart',
    },
    {
      value: 'beforeRecord',
      title: 'before it commits',
      help: 'it has received the decision, but not written it',
    },
    {
      value: 'beforeDone',
      title: 'after it commits',
      help: 'the coordinator does not know that it has committed',
    },
    { value: 'afterDone', title: 'after its last message', help: 'everything is done' },
  ]),
  ...committingParams,
};
