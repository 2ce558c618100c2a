/**
 * The ingestion service of a vote: appends each vote to the log, and responds once the log has it. It counts nothing.
 * When voting closes, it appends a close marker to every partition.
 */
import { choice, counter, defineNode, real, US_PER_MS } from '../../../kernel/index';
import type { Context, Ended, Timer } from '../../../kernel/index';
import { CLOSE_MARK, noVotes, OPTIONS, partitionFor, recordOf, voteOf } from '../../../patterns/tally/index';
import { createFinder, finding, noteFound } from '../../partitioned-log/log-broker/finding';
import { addRecord, createLane, noteAnswer, writerTimers } from '../../partitioned-log/log-producer/lanes';
import type { Writer } from '../../partitioned-log/log-producer/lanes';
import { writerParams } from '../../partitioned-log/log-producer/params';
import type { LogMessages } from '../../partitioned-log/messages';
import { clientFields } from '../../toolkit/client-fields';
import { outcomeOfDelivery } from '../../toolkit/outcomes';
import { VOTE_INTAKE } from '../kinds';
import type { VoterMessages, Ballot, IntakeState } from './state';

const params = {
  ...writerParams,
  partitionBy: choice({
    title: 'Partition by',
    help: 'The partition key of a vote.',
    options: [
      { value: 'voter', title: 'voter', help: 'the load is even, and one tally sees all votes of a voter' },
      {
        value: 'option',
        title: 'option',
        help: 'the favourite overloads its tally, and a voter can count once for each option',
      },
    ],
    default: 'voter',
    restarts: true,
  }),
  graceMs: real({
    title: 'Grace period after close',
    help: 'How long the intake still accepts votes that the gateway stamped before the close.',
    unit: 'ms',
    min: 0,
    max: 60_000,
    default: 500,
    low: 'votes that were cast in time would be rejected.',
    high: 'the final result would come late.',
  }),
};

type IntakeContext = Context<typeof params, VoterMessages & LogMessages>;

const MOST_EARLY = 1000;
const MARK_AGAIN_US = 250_000;

function writerOf(ctx: IntakeContext, { durable, finder, lanes, waiting }: IntakeState): Writer {
  const finish: Writer['finish'] = ({ keys, numbers }, status, partition) => {
    for (const [i, number] of numbers.entries()) {
      const ballot = waiting.get(number);
      waiting.delete(number);
      if (status !== 'completed') {
        if (ballot) ctx.reply(ballot, 'failed');
      } else if (ballot) {
        durable.accepted[voteOf(keys[i]).option]++;
        durable.newest.set(partition, number);
        ctx.count('accepted');
        ctx.explain?.(
          ballot.request,
          'accepted',
          `The batch is in the log, so {${ctx.id}} confirms the vote. It is counted separately.`,
        );
        ctx.reply(ballot, 'completed', { isLate: false });
      } else durable.marked.add(partition);
    }
    ctx.stateChanged();
  };
  return { ctx, finder, lanes, finish };
}

function takeVote(ctx: IntakeContext, state: IntakeState, ballot: Ballot): void {
  const { durable, lanes, early } = state;
  const { client = 0, key = 0, stampedAtUs = ctx.nowUs } = clientFields(ballot);
  if (durable.isSealed || stampedAtUs >= (durable.closedAtUs ?? Infinity)) {
    ctx.count('late');
    ctx.explain?.(ballot.request, 'too late', `{${ctx.id}} does not count the vote: voting has closed.`);
    ctx.reply(ballot, 'completed', { isLate: true });
  } else if (lanes.length > 0) {
    const vote = { voter: client >>> 0, option: (key >>> 0) % OPTIONS.length };
    const lane = lanes[partitionFor(vote, ctx.params.partitionBy, lanes.length)];
    ctx.explain?.(
      ballot.request,
      'batched',
      `{${ctx.id}} adds the vote to the batch for partition ${lane.partition}, chosen by ${ctx.params.partitionBy}.`,
    );
    state.waiting.set(++durable.records, ballot);
    addRecord(writerOf(ctx, state), lane, recordOf(vote), durable.records, ctx.nowUs, ballot.request);
  } else if (early.length < MOST_EARLY) early.push(ballot);
  else ctx.reply(ballot, 'rejected');
}

function onOutcome(ctx: IntakeContext, state: IntakeState, end: Ended<VoterMessages & LogMessages>): void {
  if (end.type === 'produce') noteAnswer(writerOf(ctx, state), end);
  if (end.type !== 'map') return;
  noteFound(ctx, state.finder, end);
  const { map } = state.finder;
  if (map === null || state.lanes.length > 0) return;
  state.lanes = map.partitions.map((_, partition) => createLane(partition, ctx.nowUs));
  state.durable.partitions = state.lanes.length;
  for (const ballot of state.early.splice(0)) takeVote(ctx, state, ballot);
}

/** A close mark goes out only when no vote of its partition is under way, so no accepted vote lies behind it. */
function seal(ctx: IntakeContext, state: IntakeState, timer: Timer): void {
  const { durable, lanes } = state;
  durable.isSealed = true;
  const open = lanes.filter(({ partition }) => !durable.marked.has(partition));
  for (const lane of open)
    if (lane.keys.length + lane.sent.length === 0)
      addRecord(writerOf(ctx, state), lane, CLOSE_MARK, ++durable.records, ctx.nowUs, 0);
  if (open.length > 0 || lanes.length === 0) ctx.repeatTimer(timer, MARK_AGAIN_US);
}

export const kind = defineNode({
  kind: VOTE_INTAKE,
  title: 'Vote intake',
  params,
  metrics: {
    accepted: counter('votes', 'votes that the log has acknowledged', 'more'),
    late: counter('votes', 'votes rejected because the poll is closed'),
    sentAgain: counter('batches', 'batches retried', 'less'),
  },
  traits: [finding],
  disk: (): IntakeState['durable'] => ({
    records: 0,
    partitions: 0,
    accepted: noVotes(),
    newest: new Map(),
    closedAtUs: null,
    isSealed: false,
    marked: new Set(),
  }),
  state: (_ctx: IntakeContext, durable: IntakeState['durable']): IntakeState => ({
    durable,
    finder: createFinder(),
    lanes: [],
    waiting: new Map(),
    early: [],
  }),
  onStart: (ctx, { durable }) => {
    if (durable.closedAtUs !== null) ctx.setTimer('seal', ctx.params.graceMs * US_PER_MS);
  },
  timers: { ...writerTimers(writerOf), seal },
  expects: { answers: { map: 'partitions' }, refusals: { produce: 'why' } },
  onMessage: (ctx, state, message) => {
    if (message.role === 'note') return;
    if (message.type === 'write') takeVote(ctx, state, message);
    else ctx.reply(message, 'failed');
  },
  onOutcome,
  actions: {
    close: {
      title: 'Close the poll',
      help: 'Only votes that the gateway has stamped until now count.',
      refuse: ({ durable }) => (durable.closedAtUs === null ? null : 'The poll is closed already.'),
      outcome: outcomeOfDelivery,
      run: (ctx, { durable }) => {
        durable.closedAtUs = ctx.nowUs;
        ctx.log('the poll closes');
        ctx.setTimer('seal', ctx.params.graceMs * US_PER_MS);
        return null;
      },
    },
  },
  noteMeaning: () => 'news',
  unaffectedBy: { slow: 'does no processing of its own', skew: 'goes by the stamps of the gateway' },
});
