import { choice, onOff, real, ref } from '../../../kernel/index';
import { committingParams, crashParam, type CrashPoints } from '../committing';

/** Crash points before and after every message and write for a transaction that commits. */
export const crashPoints: CrashPoints = {
  beforePrepare: { when: 'before', what: 'prepare', says: 'before sending prepare' },
  amidPrepare: { when: 'before', what: 'prepare', nth: 1, says: 'after one prepare' },
  afterPrepare: { when: 'after', what: 'prepare', says: 'after all prepares' },
  beforeRecord: { when: 'before', what: 'committed', says: 'before logging the decision' },
  afterRecord: { when: 'before', what: 'commit', says: 'before sending the decision' },
  amidCommit: { when: 'before', what: 'commit', nth: 1, says: 'after notifying one' },
  afterCommit: { when: 'after', what: 'commit', says: 'after notifying all' },
};

export const coordinatorParams = {
  participants: ref({
    title: 'Participants',
    help: 'The group of participants. All of them must agree.',
    restarts: true,
  }),
  protocol: choice({
    title: 'Protocol',
    help: 'The protocol for new transactions.',
    options: [
      {
        value: 'twoPhase',
        title: 'two-phase',
        help: 'prepare, then commit: a participant in doubt must wait',
      },
      {
        value: 'threePhase',
        title: 'three-phase',
        help: 'all participants learn that everyone voted yes before any of them commits: none is blocked unless the network is partitioned',
      },
    ],
    default: 'twoPhase',
  }),
  presumesAbort: onOff({
    title: 'Presumed abort',
    help: 'A transaction without a log record counts as aborted, so an abort needs no forced write and no acknowledgement.',
    default: true,
  }),
  majority: onOff({
    title: 'Commit with a majority',
    help: 'The coordinator commits when most participants have voted yes. This is right for replicas of the same data, but wrong for different parts of a transaction.',
    default: false,
    breaks: 'The coordinator commits a transaction that a participant voted against.',
  }),
  logsFirst: onOff({
    title: 'Log before sending',
    help: 'On: the decision is on disk before the coordinator sends it. Off: a crash can make the coordinator forget a decision that some participants know.',
    default: true,
    breaks: 'The coordinator sends the decision before it is on disk.',
  }),
  voteTimeoutMs: real({
    title: 'Vote timeout',
    help: 'How long the coordinator waits for votes before it aborts. If too short, slow votes cause aborts; if too long, one crashed participant blocks the others.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 1500,
    high: 'a crashed participant would make the others hold their locks for a minute.',
    logScale: true,
  }),
  retryMs: real({
    title: 'Retry interval',
    help: 'How long the coordinator waits for an acknowledgement before it sends the decision again.',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 500,
    low: 'the decision would be sent again before an acknowledgement can arrive.',
    high: 'after a lost message, locks would be held for a minute.',
    logScale: true,
  }),
  crashAt: crashParam([
    { value: 'beforePrepare', title: 'before sending prepare', help: 'no participant knows the transaction' },
    {
      value: 'amidPrepare',
      title: 'after one prepare',
      help: 'the other participants do not know the transaction',
    },
    {
      value: 'afterPrepare',
      title: 'after all prepares',
      help: 'the votes arrive, but the coordinator is down',
    },
    {
      value: 'beforeRecord',
      title: 'before logging the decision',
      help: 'all participants voted yes, but the decision is not on disk',
    },
    {
      value: 'afterRecord',
      title: 'before sending the decision',
      help: 'the decision is on disk, but no participant knows it',
    },
    { value: 'amidCommit', title: 'after notifying one', help: 'only one participant knows the decision' },
    { value: 'afterCommit', title: 'after notifying all', help: 'only the acknowledgements are missing' },
  ]),
  ...committingParams,
};
