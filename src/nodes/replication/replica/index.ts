/**
 * A replica of a database. The primary takes writes and sends its log. The others copy the log and answer reads.
 * A witness appoints the primary, and gives it a lease.
 */
import { defineNodeKind } from '../../../kernel/index';
import { policy as timeoutPolicy } from '../../serving/policies/timeout/index';
import { probeStation } from '../../serving/station';
import { REPLICA } from '../kinds';
import { MESSAGE_NAMES } from '../message-names';
import { face, inspect, log, machines, member, replicaMetrics, replicaRunMetrics } from './face';
import {
  boot,
  noteMeaning,
  onMembers,
  onMessage,
  onParams,
  onTimer,
  onWork,
  restart,
  REPLICA_EVENTS,
} from './handlers';
import { noteRenewal } from './leading';
import { replicaParams } from './params';

export type {
  Grant,
  Lead,
  Outage,
  PositionAnswer,
  PositionAsk,
  Promotion,
  ReadBody,
  Renewal,
  ReplicaAnswer,
} from '../messages';
export type { ReplicaDisk, ReplicaState } from './state';

export const kind = defineNodeKind({
  kind: REPLICA,
  data: { store: 'together' },
  title: 'Replicated database',
  glyph: 'database',
  policies: [timeoutPolicy],
  params: replicaParams,
  metrics: replicaMetrics,
  runMetrics: replicaRunMetrics,
  boot,
  restart,
  onMessage,
  onProbe: probeStation,
  onTimer,
  onWork,
  onOutcome: noteRenewal,
  onParams,
  onMembers,
  face,
  tells: {
    spare: 'another copy is the primary',
    harm: [
      { metric: 'lostWrites', one: 'acknowledged write was lost', many: 'acknowledged writes were lost' },
      {
        metric: 'toApply',
        one: 'write cannot be read yet',
        many: 'writes cannot be read yet',
      },
    ],
    leads: { mode: 'primary', says: 'takes the writes', risks: 'primary-has-acknowledged-writes' },
    answers: { fenced: '{me} takes no more writes' },
  },
  inspect,
  machines,
  pictures: [log, member],
  noteMeaning,
  roots: ['renew', 'ship'],
  steps: { messages: MESSAGE_NAMES, events: REPLICA_EVENTS },
});
