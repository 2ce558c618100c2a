/** The cause of a failed request as data, and the templates that turn it into a clause. */
import { linked } from '../../nodes/wording/phrases';
import type { Arrival } from './scan';

export interface FailureCause {
  reason: keyof typeof CLAUSES;
  /** Fills `{me}` in the template: the group or single node where the cause lies. */
  part: string;
  /** Fills `{it}`: a callee, the caller whose timeout ended the request, the ends of a link, or a call cycle. */
  others?: readonly string[];
  /** Fills `{what}`: a kind, state, parameter or amount. */
  what?: string;
  /** Fills `{limit}`: a timeout or the window of a rate limit, with its unit. */
  limit?: string;
  /** The id of the parameter that is to blame. No template has it, because a lab shows no ids. */
  param?: string;
  /** Set when the request arrived at a node that had no free worker. */
  crowded?: Arrival;
}

/** The template for each reason. A policy's reason is its id. After `|` comes a shorter wording for captions. */
const CLAUSES = {
  'circuit-breaker':
    'the circuit breaker of {me} is open, because calls to {it} fail or are slow|its breaker is open',
  bulkhead: 'the bulkhead of {me} for {it} is full|the bulkhead for these calls is full',
  'rate-limit': '{me} limits the rate of its calls to {it}|its rate limit is reached',
  throttle: '{me} throttles its calls, because {it} rejects many|it throttles its own calls',
  deadline: '{their} deadline has passed before {me} can call {it}|the deadline is too near',
  down: '{it} is not running',
  lossyLink: 'the link between {it} loses messages',
  circle: '{it} call each other in a cycle',
  selfCall: '{it} calls itself in a cycle',
  foreign: '{me} is of kind {what}, which does not understand {them}',
  noCallee: '{me} has no target for {them}, because {what} is empty',
  noLeader: '{it} has no {what}',
  notLeader: '{they} go to members of {it} that are not its {what}',
  noHealthyServer: '{me} finds no healthy server',
  noCertificate: '{me} accepts only callers with a certificate',
  noConnection: '{me} has no free connection',
  noQuorum: '{me} reaches too few replicas for a quorum',
  fullDisk:
    '{me} is overloaded, since each of its replicas writes only {limit} a second (writeTimeMs is {what})',
  waitsForReplica: '{me} acknowledges a write only when {what} it, and {limit}',
  noShard: 'no shard behind {me} has {their} keys',
  longWork: '{me} works {what} on each, which the timeout of {it} ({limit}) does not allow',
  longQueue: '{me} is overloaded, and its queue is too long for the timeout of {it} ({limit})',
  slowLink: 'the link to {me} is too slow for the timeout of {it} ({limit})',
  slow: '{me} takes too long for the timeout of {it} ({limit})',
  slowCalls: '{me} and its calls take too long for the timeout of {it} ({limit})',
  hangs: '{me} hangs',
  fullQueue: '{me} is overloaded, and its queue is full',
  backlog: '{me} is full, because its messages are not consumed fast enough',
  sheds: '{me} is overloaded, and sheds load',
  droppedLate: '{me} drops {them}, because they have waited too long',
  overLimit: '{they} are over the rate limit of {me}, {what} in {limit}',
  errors: '{me} responds with errors',
  failingOperations: '{me} responds with errors, as its operations say',
  refuses: '{me} does not accept {them}',
  leftover: '{they} were sent before the {what} ended',
  lostEarlier: '{they} were sent during the fault, and never answered',
  openBreaker: 'the circuit breaker of {me} rejects {them}, because too many calls failed or were slow',
  sentToDown: '{they} went to {it}, which {is} down',
  sentToPaused: '{they} went to {it}, which {is} paused',
  unreachable: '{me} cannot reach {it}',
  cutOff: '{they} cannot reach {it}',
  lostOnLink: '{they} got lost between {it}',
  addedLatency: '{they} wait for the slow link between {it}',
  slowed: '{they} wait for {it}, which {is} slow',
  busy: '{me} rejects {them}: {what} busy',
  queued: '{they} wait in the queue of {me}: {what} busy',
  blockedWorkers: '{me} has no free worker: they wait for {it}{what}',
  blockedAndFull: '{me} rejects {them}: its workers wait for {it}{what}',
  wasFull: '{me} had no free worker for {them}',
  rejects: '{me} rejects {them}',
  unknown: 'the trace shows no cause',
  missed: '{they} miss in {me}, and go on to {it}',
  waitsFor: '{they} wait at {me}',
  /** A kind's own reason. */
  wait: '{what}',
};

export const isReason = (id: string): id is FailureCause['reason'] => Object.hasOwn(CLAUSES, id);

/** The requests were sent during a fault that is over. */
export const ENDED_FAULT_REASONS: readonly FailureCause['reason'][] = ['leftover', 'lostEarlier'];

/** The requests have met a fault. */
export const FAULT_REASONS: readonly FailureCause['reason'][] = [
  ...ENDED_FAULT_REASONS,
  'sentToDown',
  'sentToPaused',
  'unreachable',
  'cutOff',
  'lostOnLink',
  'addedLatency',
  'slowed',
];

/** The cause of one member as that of its group, which has more than one worker. */
export function ofGroup<T extends FailureCause>(cause: T, group: string): T {
  const isCrowded = cause.reason === 'busy' || cause.reason === 'queued';
  return { ...cause, part: group, what: isCrowded ? 'all its workers are' : cause.what };
}

/** Whether the requests are the subject of a reason's clause. */
export const isAboutRequests = (reason: FailureCause['reason']): boolean =>
  CLAUSES[reason].startsWith('{they}');

const PRONOUNS = { they: 'they', them: 'them', their: 'their' };
const NOUNS = { they: 'the requests', them: 'requests', their: 'the requests’' };
const SUBJECTS = {
  long: PRONOUNS,
  short: PRONOUNS,
  alone: NOUNS,
  slow: { ...NOUNS, they: 'the delayed requests' },
  failed: { ...NOUNS, they: 'the failed requests' },
  latestFailed: { ...NOUNS, they: 'recent failed requests' },
  fallback: { ...NOUNS, they: 'some requests' },
  latest: { ...NOUNS, they: 'the latest of them' },
};

/**
 * The cause as a clause, with node names in braces.
 * @param form `alone` needs no earlier mention of the requests, nor does `slow`, which is about those that wait.
 * `failed` and `fallback` do not even need a sentence on the harm. `latest` follows a total
 */
export function describeCause(
  { reason, part, others = [], what = '', limit = '' }: FailureCause,
  form: keyof typeof SUBJECTS = 'long',
): string {
  const words: Record<string, string> = {
    me: `{${part}}`,
    it: linked(others),
    is: others.length > 1 ? 'are' : 'is',
    what,
    limit,
    ...SUBJECTS[form],
  };
  const [long, short = long] = CLAUSES[reason].split('|');
  return (form === 'short' ? short : long).replace(/\{(\w+)\}/g, (_, name: string) => words[name]);
}
