/** A replica of a PBFT cluster whose replicated state is a sum. The protocol itself is in `patterns/pbft`. */
import { counter, defineNode, gauge, NO_EVENT, withHarm } from '../../../kernel/index';
import type { Handler, NoteMeaning, Received, Timer } from '../../../kernel/index';
import {
  createReplica,
  emptyDisk,
  quorumOf,
  type Durable,
  type TimerName,
} from '../../../patterns/pbft/index';
import { recordQuorums } from '../../toolkit/quorums';
import { PBFT_REPLICA } from '../kinds';
import type { PbftMessages } from '../messages';
import { happen } from './effects';
import { FIELDS } from './letters';
import { params, settingsOf } from './params';
import type { ReplicaContext, ReplicaState } from './state';

const MEANINGS: Readonly<Partial<Record<string, NoteMeaning>>> = {
  prepare: 'answer',
  commit: 'answer',
  reply: 'answer',
  checkpoint: 'beat',
  status: 'beat',
  'view-change': 'refusal',
};

function createState(ctx: ReplicaContext, durable: Durable): ReplicaState {
  const idle = () => ({ timer: NO_EVENT, spanUs: 0 });
  return Object.assign(createReplica(ctx.id, settingsOf(ctx.params), durable), {
    calls: new Map(),
    timers: { view: idle(), status: idle(), slow: idle() },
    growth: [],
    roleStep: { sinceUs: ctx.nowUs, last: null },
    phases: new Map(),
    news: [],
  });
}

function onStart(ctx: ReplicaContext, state: ReplicaState, isRestart: boolean): void {
  recordQuorums(ctx, { members: state.durable.members, size: quorumOf(state) });
  happen(ctx, state, { type: isRestart ? 'restart' : 'start' });
}

function onMessage(ctx: ReplicaContext, state: ReplicaState, message: Received<PbftMessages>): void {
  if (message.role !== 'note') {
    if (message.type !== 'request' || state.role === 'stopped') {
      ctx.reply(message, 'failed');
      return;
    }
    const { session } = message.body.signed;
    const older = state.calls.get(session);
    if (older) ctx.abandon(older, 'dropped');
    state.calls.set(session, message);
  }
  if (message.type !== 'reply' && message.type !== 'any other type' && Object.hasOwn(FIELDS, message.type))
    happen(ctx, state, { type: 'message', from: message.from, message: message.body });
}

function fires(name: TimerName): Handler<ReplicaContext, ReplicaState, Timer> {
  return (ctx, state, timer) => {
    happen(ctx, state, { type: 'timer', timer: name }, timer);
  };
}

export const kind = defineNode({
  kind: PBFT_REPLICA,
  title: 'PBFT replica',
  params,
  metrics: {
    view: gauge('', 'the view that it is in, or wants', 'neither', 'disk'),
    executed: gauge('', 'the last sequence number that it has executed', 'more', 'disk'),
    viewsBegun: counter('views', 'new views that it has begun as the primary', 'less'),
  },
  runMetrics: {
    replicaMessages: counter('messages', 'messages that replicas have sent', 'less'),
    catchUps: counter('checkpoints', 'checkpoints from which a replica has restored its state', 'less'),
    equivocations: withHarm(
      counter('numbers', 'sequence numbers that a primary has given to two requests', 'less'),
      {
        to: 'data',
        one: 'sequence number was given to two requests',
        many: 'sequence numbers were given to two requests',
      },
    ),
    rivalsCommitted: counter(
      'numbers',
      'sequence numbers under which an equivocating primary saw two requests committed',
      'less',
    ),
    stalls: withHarm(counter('requests', 'requests that a slow primary has held back', 'less'), {
      to: 'users',
      one: 'request was held back',
      many: 'requests were held back',
    }),
    falseReplies: withHarm(counter('replies', 'false replies that replicas have sent', 'less'), {
      to: 'capacity',
      one: 'false reply was sent',
      many: 'false replies were sent',
    }),
  },
  // A replica that comes later may have signed before, so it is no member.
  disk: (ctx) => emptyDisk(ctx.nowUs > 0 ? [] : ctx.members(ctx.params.group)),
  state: createState,
  onStart,
  timers: { view: fires('view'), status: fires('status'), slow: fires('slow') },
  expects: { received: FIELDS },
  onMessage,
  onParams: (ctx, state) => {
    state.settings = settingsOf(ctx.params);
  },
  actions: {
    lie: {
      title: 'Equivocate once',
      help: 'The primary gives its next sequence number to two requests, each for half of the backups.',
      refuse: ({ id, role, durable, settings }) => {
        if (role !== 'primary') return `${id} is not the primary, so it assigns no sequence numbers.`;
        if (settings.behaviour === 'silent') return `${id} is silent, so it cannot equivocate.`;
        return durable.members.length < 3 ? `${id} needs two backups to tell them different things.` : null;
      },
      run: (ctx, state) => {
        happen(ctx, state, { type: 'lie' });
        return null;
      },
    },
  },
  noteMeaning: ({ type }) => MEANINGS[type] ?? 'news',
  unaffectedBy: { skew: 'compares no clocks', slow: 'has no processing that takes time' },
});
