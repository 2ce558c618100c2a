import { withDisplay, type NodeSummary, type Picture } from '../../display/index';
import { counted } from '../../wording/phrases';
import type { TopicPartitions } from '../view';
import { withoutConsumer } from '../absence';
import type { LogConsumerState } from './state';
import { kind } from './index';

function summary({ readings, generation, hangs, givesUp, closing }: LogConsumerState): NodeSummary {
  const names = readings.map(({ partition }) => `p${partition}`);
  const held = readings.reduce((sum, { buffered }) => sum + buffered, 0);
  const idle = closing ? 'leaving' : generation < 0 || givesUp ? 'joining' : 'idle';
  return {
    headline: {
      value: { metric: 'handled', stat: 'rate' },
      unit: 'records/s',
      help: 'records processed per second',
    },
    chip: hangs
      ? { text: 'hangs', tone: 'bad' }
      : names.length === 0
        ? { text: idle, tone: idle === 'joining' ? 'warn' : 'muted' }
        : {
            text: names.length > 4 ? counted(names.length, 'partition') : `reads ${names.join(', ')}`,
            tone: 'calm',
          },
    meters: [{ label: 'fetched, unprocessed', text: String(held), unit: 'records' }],
  };
}

/** The partitions that it reads, with its offsets. */
const picture: Picture<TopicPartitions, LogConsumerState> = {
  name: 'topic-partitions',
  role: 'consumer',
  draw: ({ readings, poll }) => ({
    role: 'consumer',
    readings: readings.map(({ partition, position, next }) => ({ partition, position, next })),
    works: poll?.partition ?? -1,
  }),
};

export const displayed = withDisplay(kind, {
  glyph: 'service',
  summary,
  inspect: ({ generation, readings, poll }: LogConsumerState) => ({
    generation,
    worksOn: poll === null ? 'nothing' : `p${poll.partition}, offsets ${poll.from} to ${poll.upTo - 1}`,
    partitions: readings.map(({ partition, position, committed, buffered }) => ({
      partition,
      position,
      committed,
      fetched: buffered,
    })),
  }),
  pictures: [picture],
  narration: {
    whileGone: withoutConsumer,
    spare: 'the rest of the group reads its partitions',
    events: [
      {
        metric: 'hangs',
        one: 'batch exceeded the max poll interval, so its consumer left the group',
        many: 'batches exceeded the max poll interval, so their consumers left the group',
      },
    ],
  },
  steps: {
    events: {
      beat: 'it is time for {me} to send a heartbeat',
      commit: 'it is time for {me} to commit its offsets',
      tick: 'it is time for {me} to fetch more records',
      limit: '{me} exceeds the max poll interval',
      join: 'it is time for {me} to rejoin its group',
      effect: 'it is time for {me} to send its results again',
      handling: '{me} has processed a batch of records',
    },
  },
});
