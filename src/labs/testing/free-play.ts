/** Seeded free play in labs and outages, for the laws of the signals. */
import * as fc from 'fast-check';
import { isLong } from '../../kernel/testing/effort';
import { nodeKinds } from '../../nodes/index';
import { LATENCY_KNOB } from '../../scenario/model/link-settings';
import type { Lab } from '../../scenario/lab/types';
import { loadLab } from '../index';
import { outages } from '../outages/index';
import { extremesOf } from './knobs';
import { testedLabs } from './open-lab';

/** Together these have caches, fallbacks, victims, reported waits, short windows, few requests and roles. */
const DOZEN = [
  'load-balancing',
  'circuit-breaker',
  'cache-stampede',
  'multi-level-cache',
  'cascading-failure',
  'retries',
  'raft',
  'saga',
  'work-queue',
  'zero-trust',
  'replication',
  'leader-lease',
];

/** A dozen labs in CI; all labs and outages in the long tests; or those that `FAULTLINE_LABS` names. */
export async function labsForLaws(): Promise<{ id: string; lab: Lab }[]> {
  const named = testedLabs.map(({ id }) => id);
  const ids = process.env.FAULTLINE_LABS
    ? named
    : isLong
      ? [...named, ...outages.map(({ id }) => `outages/${id}`)]
      : DOZEN;
  return Promise.all(
    ids.map(async (id) => {
      const lab = await loadLab(id);
      if (!lab) throw new Error(`There is no lab called ${id}.`);
      return { id, lab };
    }),
  );
}

/** Lists of inputs in words: kills, partitions, spikes and settings, at any microsecond between two times. */
export function freePlays(
  lab: Lab,
  [fromSec, toSec]: readonly [number, number],
  count: number,
): Promise<string[][]> {
  const present = lab.scenario.nodes.filter((node) => node.present !== false);
  const ids = present.map(({ id }) => id);
  const clients = present.filter(({ kind }) => nodeKinds.get(kind)?.isSource).map(({ id }) => id);
  const settings = extremesOf(lab)
    .flatMap((values) => Object.entries(values))
    .filter(([target]) => target !== LATENCY_KNOB && (lab.mainKnobs?.includes(target) ?? true));
  const side = fc.subarray(ids, { minLength: 1, maxLength: ids.length - 1 });
  const kinds = [
    fc.tuple(fc.constantFrom('kill', 'crash'), fc.constantFrom(...ids)).map((words) => words.join(' ')),
    side.map((some) => `partition ${some.join(',')} | ${ids.filter((id) => !some.includes(id)).join(',')}`),
    fc.constantFrom(...clients).map((id) => `spike ${id} 10x 2s`),
    ...(settings.length > 0
      ? [fc.constantFrom(...settings).map(([target, value]) => `set ${target} ${String(value)}`)]
      : []),
  ];
  const time = fc.noBias(fc.integer({ min: fromSec * 1e6, max: toSec * 1e6 }));
  const input = fc.tuple(time, fc.oneof(...kinds)).map(([us, words]) => `${us / 1000}ms ${words}`);
  return fc.sample(fc.array(input, { minLength: 2, maxLength: 4 }), { seed: 56, numRuns: count });
}
