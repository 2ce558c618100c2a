/** The metrics that kinds declare as harm or as events of their protocol, summed over the nodes with the same words. */
import { harmsOf, type Impact } from '../../../kernel/metrics/harm';
import type { Model } from '../../../kernel/model';
import type { World } from '../../../kernel/world';
import { displayOf, type Wait } from '../../../nodes/display/index';
import { QUEUED } from '../../../nodes/toolkit/station';
import { waitAt } from '../../why/waits';

export interface Meter {
  topic: string;
  /** An event of a protocol has no `to`. */
  harm: Pick<Impact, 'metric' | 'one' | 'many'> & Partial<Impact>;
  /** It rises and falls, as a backlog does. Any other is told by its growth. */
  isLevel: boolean;
  metrics: { name: string; index: number; isGauge: boolean; node: number }[];
}

export function metersOf(model: Model, isWatched: (id: string) => boolean): Meter[] {
  const { places } = model.catalog;
  const meters = new Map<string, Meter>();
  for (const [node, { id, kind }] of model.nodes.entries()) {
    const declared: Meter['harm'][] = [...harmsOf(kind), ...(displayOf(kind).narration?.events ?? [])];
    for (const harm of isWatched(id) ? declared : []) {
      for (const metric of [harm.metric, harm.plus ?? []].flat()) {
        const place = places.get(`${id}.${metric}`) ?? places.get(metric);
        if (!place) continue;
        const isGauge = place.type === 'gauge';
        const isLevel = isGauge && !harm.stays;
        const topic = `${isLevel ? 'level' : 'growth'} ${harm.many}`;
        const meter = meters.get(topic) ?? { topic, harm, isLevel, metrics: [] };
        meters.set(topic, meter);
        if (!meter.metrics.some(({ name }) => name === place.name))
          meter.metrics.push({ name: place.name, index: place.index, isGauge, node });
      }
    }
  }
  return [...meters.values()];
}

/** Counters are read from the totals, so the world must have no warm-up, which those leave out. */
export function readMeter({ metrics: { gauges, counters, counterTotals } }: World, meter: Meter): number {
  let value = 0;
  for (const { index, isGauge } of meter.metrics)
    value += isGauge ? gauges[index] || 0 : counterTotals[index] + counters[index];
  return Math.round(value);
}

/** Why work waits at a node that holds some of a level; null when none has a reason. */
export function whyHigh(model: Model, world: World, { harm, metrics }: Meter): Wait | null {
  for (const { node, index } of metrics) {
    const wait = world.metrics.gauges[index] > 0 ? waitAt(model, world, world.nodes[node]) : null;
    if (wait && typeof wait.of === 'object' && wait.of.metric === harm.metric) return wait;
  }
  return null;
}

/** The node that holds all of a level; −1 for none. */
export function holderOf({ metrics: { gauges } }: World, { harm, metrics }: Meter): number {
  const holders = metrics.filter(({ index }) => gauges[index] > 0);
  return holders.length === 1 && !harm.isShared ? holders[0].node : -1;
}

/** Whether a few of it are normal at any time, as in a queue. */
export function fluctuates({ harm }: Meter, usualPeak: number): boolean {
  return usualPeak > 0 || harm.isBacklog === true || harm.many === QUEUED.many;
}

const MIN_LEVEL = 5;

export function isUnusual(meter: Meter, level: number, usualPeak: number): boolean {
  return level >= (fluctuates(meter, usualPeak) ? Math.max(MIN_LEVEL, 2 * usualPeak + 2) : 1);
}
