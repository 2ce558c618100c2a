/** The small systems that the figures of the essay run. */
import type { StoryFigure } from '../../scenario/lab/story-figure';
import type { ScenarioNode } from '../../scenario/system/types';

/** Of the links that are drawn. The others are quick, so that nothing waits for a message out of sight. */
const LATENCY_MS = 450;
const HIDDEN_LATENCY_MS = 2;
/** There and back takes about as long as an email in the figure without this link. */
const RESULTS_LATENCY_MS = 240;

export const named = (letter: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `${letter}${i + 1}`);

const CLIENT = { brokers: 'brokers', requestTimeoutMs: 30_000 };
const CONSUMER = {
  ...CLIENT,
  coordinator: 'group',
  results: 'results',
  serviceTimeMs: 300,
  serviceShape: 'constant',
  pollRecords: 1,
  commitEveryMs: 0,
  resetTo: 'earliest',
  heartbeatMs: 200,
};

function nodeOf(id: string, kind: string, params: ScenarioNode['params'], group?: string): ScenarioNode {
  return { id, kind, params, at: [0, 0], ...(group !== undefined && { group }) };
}

/** A producer, a topic on one broker, and a consumer group. */
export function topic(size: {
  partitions: number;
  consumers: number;
  drawsResults?: boolean;
}): StoryFigure['system'] {
  const consumers = named('c', size.consumers);
  const link = (a: string, b: string, latencyMs: number) => ({ between: [a, b] as const, latencyMs });
  return {
    nodes: [
      nodeOf('producer', 'log-producer', {
        ...CLIENT,
        ratePerSec: 1,
        arrivals: 'even',
        byKey: false,
        keySkew: 0,
      }),
      nodeOf('controller', 'log-controller', {
        brokers: 'brokers',
        partitions: size.partitions,
        copies: 1,
        sessionTimeoutMs: 1000,
      }),
      nodeOf(
        'b1',
        'log-broker',
        { controller: 'controller', heartbeatMs: 200, fetchWaitMs: 10_000 },
        'brokers',
      ),
      nodeOf('group', 'group-coordinator', {
        controller: 'controller',
        consumers: 'consumers',
        sessionTimeoutMs: 1500,
        joinWaitMs: 50,
      }),
      ...consumers.map((id) => nodeOf(id, 'log-consumer', CONSUMER, 'consumers')),
      nodeOf('results', 'results', {}),
    ],
    links: [
      ...['producer', ...consumers].map((id) => link(id, 'b1', LATENCY_MS)),
      link('controller', 'b1', HIDDEN_LATENCY_MS),
      ...['controller', ...consumers].map((id) => link(id, 'group', HIDDEN_LATENCY_MS)),
      ...consumers.map((id) =>
        link(id, 'results', size.drawsResults ? RESULTS_LATENCY_MS : HIDDEN_LATENCY_MS),
      ),
    ],
  };
}
