import { withDisplay, type NodeSummary, type Picture, type Wait } from '../../display/index';
import type { TopicPartitions } from '../../partitioned-log/view';
import { counted } from '../../wording/phrases';
import { withoutTally } from '../observing';
import { namesOf, total } from '../reports';
import type { TallyContext, TallyState } from './counting';
import { kind } from './index';

function summary({ readings, durable }: TallyState): NodeSummary {
  const twice = total([...durable.values()].map((saved) => saved.twice));
  const text = readings.size > 0 ? `counts ${namesOf([...readings.keys()])}` : 'no partition';
  return {
    headline: {
      value: { metric: 'counted', stat: 'rate' },
      unit: 'counted/s',
      help: 'votes counted per second',
    },
    chip: twice > 0 ? { text: `${twice} counted twice`, tone: 'bad' } : { text, tone: 'muted' },
    meters: [],
  };
}

function waitForCounting({ readings }: TallyState, { votesPerSec }: TallyContext['params']): Wait | null {
  if (![...readings.values()].some(({ fetched }) => fetched.length > 50)) return null;
  const says = `a tally counts at most ${counted(votesPerSec, 'vote')} a second, so the display lags`;
  return { reason: 'tallyBehind', of: { metric: 'votesWaiting' }, says };
}

const picture: Picture<TopicPartitions, Pick<TallyState, 'durable'> & Partial<TallyState>> = {
  name: 'topic-partitions',
  role: 'owner',
  draw: ({ durable, readings }) => ({
    role: 'owner',
    saved: [...durable].map(([partition, { snapshot }]) => ({ partition, offset: snapshot.position })),
    readings: [...(readings ?? [])].map(([partition, { tally, next }]) => ({
      partition,
      position: tally.position,
      next,
    })),
  }),
};

export const displayed = withDisplay(kind, {
  glyph: 'service',
  summary,
  inspect: ({ readings, durable }) =>
    [...readings].map(([partition, { tally }]) => ({
      partition,
      votes: tally.votes,
      repeats: total(tally.repeats),
      position: tally.position,
      savedPosition: durable.get(partition)?.snapshot.position ?? 0,
      passedTheClose: tally.isClosed,
    })),
  pictures: [picture],
  narration: {
    explains: ({ state, params, isGone }) =>
      state && !isGone ? (waitForCounting(state, params)?.says ?? null) : null,
    whyWaiting: ({ state, params }) => waitForCounting(state, params),
    whileGone: withoutTally,
    spare: 'a tally without a partition has no votes to count',
    afterAction: () => ({
      says: 'its counts start at zero, and replaying the log restores every vote',
      tone: 'calm',
    }),
  },
  steps: {
    events: {
      report: 'it is time for {me} to report its counts',
      snapshot: '{me} saves a snapshot of its counts',
      counting: '{me} has counted a batch of votes',
    },
  },
});
