import { arrivedCount, type Arrivals } from '../../../patterns/partitioned-log/index';
import { withDisplay, type NodeSummary, type Picture } from '../../display/index';
import { MESSAGE_NAMES } from '../message-names';
import type { TopicPartitions } from '../view';
import type { ResultsState } from './state';
import { kind } from './index';

function summary({ durable, note }: ResultsState): NodeSummary {
  const all = [...durable.producers.values()];
  const sum = (of: (arrivals: Arrivals) => number): number =>
    all.reduce((total, { arrivals }) => total + of(arrivals), 0);
  const repeats = sum((arrivals) => arrivals.repeats);
  return {
    headline: { value: sum(arrivedCount), unit: 'records', help: 'records processed' },
    meters: [
      { label: 'duplicates', text: String(repeats) },
      { label: 'keys out of order', text: String(durable.outOfOrder) },
    ],
    note: note === '' ? undefined : note,
  };
}

const picture: Picture<TopicPartitions, Pick<ResultsState, 'durable'>> = {
  name: 'topic-partitions',
  draw: ({ durable }) => ({
    role: 'results',
    again: [...durable.again].map(([partition, run]) => ({ partition, ...run })),
    skipped: [...durable.skipped].map(([partition, run]) => ({ partition, ...run })),
  }),
};

export const displayed = withDisplay(kind, {
  glyph: 'database',
  summary,
  inspect: ({ durable }: ResultsState) => ({
    producers: [...durable.producers].map(([producer, { arrivals, newest }]) => ({
      producer,
      newest: arrivals.newest,
      missing: arrivals.missing.size,
      repeats: arrivals.repeats,
      keys: newest.size,
    })),
    outOfOrder: durable.outOfOrder,
  }),
  pictures: [picture],
  narration: {
    missed: 'the consumers cannot finish any record',
  },
  steps: { messages: MESSAGE_NAMES, events: { writing: '{me} finishes a write' } },
});
