/** Results that this lab must show in addition to its experiments. */
import { describe, expect, it } from 'vitest';
import { historyOf } from '../../nodes/quorum/invariants/support/quorum';
import { US_PER_S } from '../../kernel/shared/time';
import { nodeOf } from '../../kernel/world';
import type { QuorumNodeState } from '../../nodes/quorum/quorum-node/index';
import type { StoreScore } from '../../nodes/quorum/view';
import type { Session } from '../../run/session';
import { signalsIn } from '../../run/metrics/signals';
import { runViewOf } from '../../run/metrics/view';
import type { Lab } from '../../scenario/lab/types';
import { testLab } from '../testing/every-lab';
import { sharedRun } from '../testing/experiments';
import { experimentOf, runFor } from '../testing/runs';
import { claims, scoreOf, sideOf } from './claims';
import { lab } from './lab';
import story from './story.md?raw';

await testLab('cap');

/** Runs take long on a busy machine. */
const BUSY = { timeout: 120_000 };

const RIGHT = 'refusing-stores-do-not-err';
const STORES = ['cp', 'ap', 'ca'] as const;
const SIDES = ['north', 'south'] as const;

const [CUT] = experimentOf(lab, 'one-cut').inputs ?? [];
const SEEDS = [1, 2, 3, 4, 5];

/** The requests of a client, with their times. */
function askedBy(session: Session, client: string): string[] {
  const node = nodeOf(session.sim.world, client);
  const history = node && historyOf(node)?.history;
  const records = history?.items.slice(0, history.length) ?? [];
  // The history lists operations by their ends.
  return records
    .toSorted((a, b) => a.invokedUs - b.invokedUs)
    .map(({ operation: { kind, key }, invokedUs }) => `${kind} ${key} at ${invokedUs}`);
}

function score(session: Session, store: (typeof STORES)[number]): StoreScore {
  return scoreOf(runViewOf(session), store);
}

/** Operations asked and answered on a side of a store while it was split. */
function split(
  session: Session,
  side: (typeof SIDES)[number],
  store: (typeof STORES)[number],
): [asked: number, answered: number] {
  const { askedSplit, answeredSplit } = sideOf(runViewOf(session), side, store);
  return [askedSplit, answeredSplit];
}

describe('the same clients', BUSY, () => {
  it.each([
    [],
    [CUT],
    ['3s..6s spike north-cp 10x', '3s..6s spike north-ap 10x', '3s..6s spike north-ca 10x'],
  ])('ask all three stores the same at the same times, whatever they are answered: %s', (...inputs) => {
    const session = runFor(lab, 12, { inputs: inputs.filter((one) => one !== '') });
    for (const side of SIDES) {
      const [cp, ap, ca] = STORES.map((store) => askedBy(session, `${side}-${store}`));
      // Operations that are open at the end are not in the history.
      const count = Math.min(cp.length, ap.length, ca.length) - 5;
      expect(count).toBeGreaterThan(20);
      expect(ap.slice(0, count)).toEqual(cp.slice(0, count));
      expect(ca.slice(0, count)).toEqual(cp.slice(0, count));
    }
  });

  const spikes = STORES.flatMap((store) => SIDES.map((side) => `5s..10s spike ${side}-${store} 10x`));

  it.each(STORES)('are ten times as many in a spike, which %s serves, and leave after it', (store) => {
    const spans = [1, 6, 12].map((sec) => ({ fromUs: sec * US_PER_S, toUs: (sec + 4) * US_PER_S }));
    const victims = SIDES.map((side) => `${side}-${store}`);
    const [before, during, after] = signalsIn(runFor(lab, 16, { inputs: spikes }), { victims }, spans);
    expect(during.throughput / before.throughput).toBeGreaterThan(8);
    expect(after.throughput / before.throughput).toBeCloseTo(1, 0);
  });
});

describe('one cut through all three', BUSY, () => {
  it.each(SEEDS)('who refuses does not err either where clients delete: seed %i', (seed) => {
    const knobs = { 'clients.deleteRatio': 0.2, 'clients.keys': 2 };
    const session = runFor(lab, 22, { inputs: [CUT], seed, knobs });
    expect([score(session, 'cp').anomalies, score(session, 'ca').anomalies]).toEqual([0, 0]);
    expect(score(session, 'ap').anomalies).toBeGreaterThan(0);
    expect(runViewOf(session).held('no-write-replaced-unseen')).toBe(true);
  });

  it.each(SEEDS)(
    'CP errs never and refuses the minority, AP answers all and settles, CA stops: seed %i',
    (seed) => {
      const session = runFor(lab, 22, { inputs: [CUT], seed });
      expect(score(session, 'cp').anomalies).toBe(0);
      expect(score(session, 'ca').anomalies).toBe(0);
      expect(runViewOf(session).held(RIGHT)).toBe(true);
      expect(runViewOf(session).held('no-write-replaced-unseen')).toBe(true);
      const [[cpNorth, refused], [cpSouth, served]] = SIDES.map((side) => split(session, side, 'cp'));
      expect(refused).toBeLessThan(0.1 * cpNorth);
      expect(served).toBe(cpSouth);
      for (const side of SIDES) {
        const [asked, answered] = split(session, side, 'ap');
        expect(asked).toBeGreaterThan(20);
        expect(answered).toBe(asked);
        const [wanted, got] = split(session, side, 'ca');
        expect(got).toBeLessThan(0.1 * wanted);
      }
      expect(score(session, 'ap').conflicts).toBeGreaterThan(0);
      expect(score(session, 'ap').settled).toBe(score(session, 'ap').conflicts);
    },
  );

  it('leaves one version of each key in AP, the same on all replicas, once nobody writes any more', () => {
    const session = runFor(lab, 24, { inputs: [CUT, '14s set clients.sessions 0'] });
    const disks = [1, 2, 3].map((number) => {
      const node = nodeOf(session.sim.world, `ap${number}`);
      return [...(node?.state as QuorumNodeState).durable.store].sort(([a], [b]) => a - b);
    });
    expect(disks[0].length).toBe(6);
    for (const [, versions] of disks[0]) expect(versions.length).toBe(1);
    expect(disks[1]).toEqual(disks[0]);
    expect(disks[2]).toEqual(disks[0]);
  });

  it('counts what the clients count', () => {
    const session = runFor(lab, 16, { inputs: [CUT] });
    for (const store of STORES)
      for (const side of SIDES) {
        const view = runViewOf(session);
        expect(sideOf(view, side, store).answered).toBe(view.count(`${side}-${store}.answered`));
      }
  });
});

describe('a clock that is wrong', BUSY, () => {
  it.each(['1s', '-1s'])('by %s makes CP err without any partition, as the story says', (by) => {
    const [right, wrong] = [[], [`7s skew cp2 ${by}`]].map((inputs) =>
      runViewOf(runFor(lab, 20, { inputs })),
    );
    expect([right.held(RIGHT), wrong.held(RIGHT)]).toEqual([true, false]);
  });
});

describe('a minority that reads', BUSY, () => {
  it.each(SEEDS)('marks its answers; no other errs: seed %i', (seed) => {
    const session = runFor(lab, 18, { inputs: [CUT], seed, knobs: { 'cp.whenSplit': 'readOnly' } });
    const marked = runViewOf(session).count('north-cp.markedReads');
    expect(marked).toBeGreaterThan(5);
    expect(runViewOf(session).count('south-cp.markedReads')).toBe(0);
    expect(score(session, 'cp').marked).toBe(marked);
    expect(score(session, 'cp').markedOld).toBeGreaterThan(0);
    expect(score(session, 'cp').anomalies).toBe(0);
  });
});

describe('an even split', BUSY, () => {
  /** CP alone, with a fourth replica in the north. */
  function withFour(): Lab {
    const { scenario } = lab;
    const nodes = scenario.nodes.filter(({ id }) => id.includes('cp'));
    const fourth = nodes.filter(({ id }) => id === 'cp3').map((node) => ({ ...node, id: 'cp4' }));
    const ids = nodes.map(({ id }) => id);
    const links = scenario.links.filter(({ between }) => between.every((id) => ids.includes(id)));
    const others = [1, 2, 3].map((number) => ({
      between: [`cp${number}`, 'cp4'] as const,
      latencyMs: 100,
    }));
    return { ...lab, scenario: { ...scenario, nodes: [...nodes, ...fourth], links: [...links, ...others] } };
  }

  it.each([
    ['readOnly', true],
    ['majority', false],
  ])('takes writes on neither side, and with %s reads: %s', (whenSplit, reads) => {
    const session = runFor(withFour(), 16, {
      inputs: ['4s..16s partition north-cp,cp1,cp4 | cp2,cp3,south-cp'],
      knobs: { 'cp.whenSplit': whenSplit },
    });
    for (const side of SIDES) {
      const count = (metric: string): number => runViewOf(session).count(`${side}-cp.${metric}`, 7, 16);
      expect(count('answered')).toBe(count('markedReads'));
      expect(count('markedReads') > 5).toBe(reads);
      expect(count('failed')).toBeGreaterThan(5);
    }
    expect(runViewOf(session).held(RIGHT)).toBe(true);
  });
});

describe('claims without a comparison can fail', BUSY, () => {
  it.each(lab.experiments.filter(({ beside }) => !beside))(
    '$id does not hold for stores of one kind',
    (one) => {
      const alike = {
        'ap.whenSplit': 'majority',
        'ap.readLevel': 'quorum',
        'ap.writeLevel': 'quorum',
        'ca.whenSplit': 'majority',
        'ca.readLevel': 'quorum',
        'ca.writeLevel': 'quorum',
      };
      const view = runViewOf(runFor(lab, one.untilSec, { inputs: one.inputs, knobs: alike }));
      expect(claims[one.id](view, view).held).toBe(false);
    },
  );
});

describe('figures of the story', BUSY, () => {
  it.each([
    ['reconcile', true, 'no-write-replaced-unseen', 'silently overwritten at'],
    ['own-majority', false, RIGHT, 'contradict each other after'],
  ])('say when the invariant of %s breaks', (id, beside, invariantId, words) => {
    const { model, sim, spec } = sharedRun(lab, experimentOf(lab, id), beside);
    const index = model.invariants.findIndex((invariant) => invariant.id === invariantId);
    const brokenSec = sim.world.invariants[index].brokenAtUs / US_PER_S;
    expect(spec.seed).toBe(7);
    expect(story).toContain(`${words} ${brokenSec.toFixed(1)} s`);
  });
});
