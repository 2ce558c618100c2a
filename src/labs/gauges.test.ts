/** Gauges in the worst moment: while their node is down, paused or cut off, they tell the truth or are unknown. */
import { beforeAll, describe, expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import type { GaugeSubject } from '../kernel/metrics/gauges';
import { US_PER_S } from '../kernel/shared/time';
import type { SimNode } from '../kernel/world';
import { viewOfSummary } from '../run/cards/summaries';
import type { Session } from '../run/session';
import { summarise, runViewOf } from '../run/metrics/view';
import { loadAllParts } from '../scenario/model/parts';
import type { Lab } from '../scenario/lab/types';
import { openLab, testedLabs } from './testing/open-lab';
import { runFor, sessionOf, type RunParts } from './testing/runs';

const [FROM_SEC, UNTIL_SEC, BACK_SEC] = [3, 7, 10];

/** Gauges that a restart changes at once. */
const CHANGED_BY_RESTART: Readonly<Record<string, string>> = {
  'queue waiting': 'messages without an answer wait again',
  'queue inFlight': 'messages without an answer wait again',
  'event-bus waiting': 'events without an answer are sent again',
  'event-bus inFlight': 'events without an answer are sent again',
  'region runningServers': 'its servers start with it',
  'commit-participant blocked': 'it asks for every decision that it lacks',
};

/** Gauges that stay unknown after a fault, until there is something to measure again. */
const OF_THE_LAST: readonly string[] = [
  'hash-router movedRatio',
  'hash-router neededRatio',
  'batch-job speedUp',
  'batch-job otherSpeedUp',
];

/** Measurements that are true although they stand still while their node is cut off. */
const STILL_TRUE: Readonly<Record<string, string>> = {
  'metrics-store burnRate': 'it is of a window that is longer than the fault',
  'metrics-store shortBurnRate': 'it is of a window that is longer than the fault',
  'metrics-store p50Ms': 'it is of a window that is longer than the fault',
  'metrics-store p99Ms': 'it is of a window that is longer than the fault',
  'saga-participant directing': 'it counts the services that have ever chosen a step',
};

interface Gauge {
  /** Its kind and its name. */
  name: string;
  index: number;
  of: GaugeSubject;
}

function gaugesOf({ model }: Session, { index: node, kind, params }: SimNode): Gauge[] {
  const places = [...model.catalog.places.values()].filter(({ type }) => type === 'gauge');
  return model.nodeMetrics[node].gauges.map(({ index, of = 'measurement' }) => ({
    name: `${kind} ${places[index].name.replace(/^.*\./, '')}`,
    index,
    of: typeof of === 'function' ? of(params) : of,
  }));
}

/** What is wrong with the gauges of a node under a fault. */
function liesUnder(lab: Lab, fault: string, id: string, gauges: readonly Gauge[]): string[] {
  const session = sessionOf(lab, { inputs: [`${FROM_SEC}s..${UNTIL_SEC}s ${fault} ${id}`] });
  const [before, during, restarted, back] = [
    FROM_SEC - 1e-6,
    UNTIL_SEC - 1e-6,
    UNTIL_SEC + 1e-6,
    BACK_SEC,
  ].map((sec) => {
    session.advance(Math.round(sec * US_PER_S));
    return session.sim.world.metrics.gauges.slice();
  });
  return gauges.flatMap(({ name, index, of }) => {
    const value = during[index];
    const say = (what: string): string[] => [`${fault} ${id}: ${name} ${what}`];
    if (Number.isNaN(back[index]) && !Number.isNaN(before[index]) && !OF_THE_LAST.includes(name))
      return say('stays unknown');
    if (Number.isNaN(value)) return [];
    if (fault === 'crash') {
      const isTrue = value === restarted[index] || name in CHANGED_BY_RESTART;
      return isTrue && of !== 'knowledge' && of !== 'measurement' ? [] : say(`is ${value} while it is down`);
    }
    if (of !== 'measurement') return [];
    const isStill = fault === 'pause' || (value === before[index] && !(name in STILL_TRUE));
    return isStill ? say(`stands still at ${value}`) : [];
  });
}

async function ran(id: string, seconds: number, parts: RunParts): Promise<Session> {
  return runFor((await openLab(id)).lab, seconds, parts);
}

beforeAll(() => loadAllParts());

describe('[K-M7] the gauges of a node that is down, paused or cut off', { timeout: 300_000 }, () => {
  /** Without the long test, each set of gauges is tried in the first lab that has it. */
  const tried = new Set<string>();

  it.each(testedLabs.map(({ id }) => id))('are true or unknown in %s', async (id) => {
    const { lab } = await openLab(id);
    const start = sessionOf(lab);
    const lies = start.sim.world.nodes.flatMap((node) => {
      const gauges = gaugesOf(start, node);
      const set = gauges.map(({ name, of }) => (of === 'memory' ? '' : name + of)).join('');
      if (!node.present || gauges.length === 0 || (tried.has(set) && !isLong)) return [];
      tried.add(set);
      const faults = gauges.some(({ of }) => of === 'measurement')
        ? ['crash', 'pause', 'isolate']
        : ['crash'];
      return faults.flatMap((fault) => liesUnder(lab, fault, node.id, gauges));
    });
    expect(lies).toEqual([]);
  });
});

describe('a gauge at the end of a run', { timeout: 60_000 }, () => {
  it.each([
    ['live-voting', 40, ['0s crash tally0'], 'votesWaiting', 127],
    ['live-voting', 14, ['10s crash store'], 'votesWaiting', null],
    ['live-voting', 14, ['10s isolate log-controller'], 'votesWaiting', null],
    ['partitioned-log', 14, ['10s crash controller'], 'group.lag', null],
    ['job-scheduler', 14, ['10s crash results'], 'results.ageMin', null],
    ['social-feed', 16, ['5s crash w1', '15s crash posts'], 'posts.behindSec', null],
    ['partitioned-log', 6, ['3s crash controller'], 'controller.leaderless', null],
    ['scaling', 4, ['2s crash autoscaler', '3s join s5'], 'autoscaler.consumers', null],
    ['saga', 4, ['3s crash orders'], 'orders.stuck', null],
    ['saga', 4, ['3s crash payments'], 'payments.stuck', 0],
    ['observability', 25, ['3s isolate metrics'], 'metrics.p99Ms', null],
  ])('%s at %d s after %j has %s %j in JSON', async (id, seconds, inputs, metric, last) => {
    const { metrics } = summarise(await ran(id, seconds, { inputs }), id, inputs);
    expect(JSON.parse(JSON.stringify(metrics[metric]))).toMatchObject({ last });
  });
});

describe('acknowledged writes that a new primary lacks', { timeout: 60_000 }, () => {
  const lostIn = async (id: string, input: string, knobs = {}): Promise<number> =>
    runViewOf(await ran(id, 35, { inputs: [input], knobs })).count('lostWrites');

  it.each([
    ['replication', '14.3s', 'db1'],
    ['multi-region', '10.9s', 'east'],
  ])('count once in %s, whether the old one comes back or not', async (id, at, node) => {
    const lost = await lostIn(id, `${at} crash ${node}`);
    expect(lost).toBeGreaterThan(0);
    expect(await lostIn(id, `${at}..28s crash ${node}`)).toBe(lost);
  });

  it('are none when a write waits for all copies', async () => {
    expect(await lostIn('replication', '14.3s crash db1', { 'dbs.waitsFor': 'all' })).toBe(0);
  });
});

describe('the warning of old answers', { timeout: 60_000 }, () => {
  const warned = async (inputs: string[]): Promise<string[]> => {
    const { sim, playheadUs } = await ran('social-feed', 12, { inputs });
    return sim.world.nodes.filter((node) => viewOfSummary(sim, node, playheadUs).getsOld).map(({ id }) => id);
  };

  it('stands on the readers of the store that is out of date, while they get to it', async () => {
    expect(await warned(['3s crash w1'])).toEqual(['readers']);
    expect(await warned(['3s crash w1', '8s isolate readers'])).toEqual([]);
  });
});
