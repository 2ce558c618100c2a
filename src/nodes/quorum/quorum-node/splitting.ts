/** Detects network partitions, and refuses requests that this side must not accept. */
import { NO_EVENT, US_PER_MS, type ReceivedNote } from '../../../kernel/index';
import {
  createDetector,
  noteReports,
  reportsOf,
  sideOf,
  classifySide,
  allowedRequests,
  type Allowed,
} from '../../../patterns/partition-detector/index';
import type { ClientRequest, QuorumMessages } from '../messages';
import { answerFor } from './coordinate';
import { localVersions } from './replica';
import type { QuorumContext, QuorumNodeState, QuorumParams, Split } from './state';

/** Starts or stops the detection, according to the parameters. */
export function watchSplits(ctx: QuorumContext, state: QuorumNodeState): void {
  if (state.split !== null) ctx.cancelTimer(state.split.beatTimer);
  if (ctx.params.whenSplit === 'unaware') {
    state.split = null;
    return;
  }
  const { members } = state.ring;
  state.split ??= {
    detector: createDetector(ctx.id, members, ctx.clockUs()),
    side: [...members],
    standing: 'whole',
    beatTimer: NO_EVENT,
  };
  const firstUs = Math.round(ctx.params.beatMs * US_PER_MS * ctx.uniform('beat'));
  state.split.beatTimer = ctx.setTimer('beat', firstUs);
}

/** Reports to all others which nodes this node hears. */
export function beat(ctx: QuorumContext, { split }: QuorumNodeState): void {
  if (split === null) return;
  const reports = reportsOf(split.detector, ctx.nowUs, ctx.clockUs(), ctx.params.silenceMs * US_PER_MS);
  for (const node of split.detector.heardUs.keys()) ctx.send(node, 'beat', { reports: reports.slice() });
  look(ctx, split);
}

export function onBeat(
  ctx: QuorumContext,
  { split }: QuorumNodeState,
  message: ReceivedNote<QuorumMessages, 'beat'>,
): void {
  if (split === null) return;
  noteReports(split.detector, message.from, message.body.reports, ctx.clockUs());
  look(ctx, split);
}

function look(ctx: QuorumContext, split: Split): void {
  const { members } = split.detector;
  split.side = sideOf(split.detector, ctx.clockUs(), ctx.params.silenceMs * US_PER_MS);
  const before = split.standing;
  split.standing = classifySide(split.side.length, members.length);
  if (split.standing === before) return;
  const others = members.filter((node) => !split.side.includes(node));
  ctx.log(others.length === 0 ? 'reaches all nodes again' : `cannot reach ${others.join(' and ')}`, {
    about: others.length === 1 ? others[0] : undefined,
  });
  ctx.changeState({ event: 'reach', from: before, to: split.standing, guard: '', refused: [] });
}

/** The operations that this side of a partition accepts. */
export function takenNow({ split }: QuorumNodeState, { whenSplit, countsReached }: QuorumParams): Allowed {
  if (split === null || whenSplit === 'unaware' || countsReached) return 'all';
  return allowedRequests(whenSplit, split.standing);
}

/** Answers a client's request that this side cannot accept normally. @returns false when it can */
export function turnedAway(ctx: QuorumContext, state: QuorumNodeState, message: ClientRequest): boolean {
  const taken = takenNow(state, ctx.params);
  if (taken === 'all') return false;
  if (taken === 'staleReads' && message.type === 'read') {
    const { key } = message.body;
    ctx.count('markedReads');
    ctx.explain?.(
      message.request,
      'may be stale',
      `{${ctx.id}} has detected a partition, and serves the read from its own replica.`,
    );
    const versions = localVersions(ctx, state, key);
    ctx.reply(message, 'degraded', answerFor(message, { versions, maybeOld: true }));
  } else {
    ctx.count('refusedSplit');
    ctx.explain?.(
      message.request,
      'rejected',
      `{${ctx.id}} cannot reach enough of its peers, and rejects the ${message.type} to stay consistent.`,
    );
    ctx.reply(message, 'rejected');
  }
  return true;
}
