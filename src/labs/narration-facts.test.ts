/** Laws of the narration's facts, over random faults in the variants. The oracles read facts and metrics, never text. */
import { expect, it } from 'vitest';
import { harmsOf } from '../kernel/metrics/harm';
import { US_PER_S } from '../kernel/shared/time';
import { everyNth, isLong } from '../kernel/testing/effort';
import { countOf, meanOf } from '../run/metrics/metrics-of';
import { signalsIn } from '../run/metrics/signals';
import { nodesIn } from '../run/narration/context';
import type { Fact } from '../run/narration/facts';
import { narrateWithFacts } from '../run/narration/index';
import { textOf } from '../run/shared/narration-parts';
import type { Session } from '../run/session';
import { causeKeys, evidenceFor, recentlyAffected } from '../run/why/common-cause';
import { findRequestCause } from '../run/why/request-cause';
import { scanRun } from '../run/why/scan';
import { actionsUntil } from '../run/why/user-actions';
import { waitAt } from '../run/why/waits';
import type { SignalScope } from '../scenario/lab/signals';
import { loadAllParts } from '../scenario/model/parts';
import { randomTrial, variantRuns } from './testing/variant-trials';
import { sessionOf } from './testing/runs';

const SEEDS = isLong ? [1, 2, 3] : [1];
const LATELY_US = 3 * US_PER_S;

await loadAllParts();

type Told = NonNullable<ReturnType<typeof narrateWithFacts>>;

function isShown({ model }: Session, { shown, unused }: SignalScope, name: string): boolean {
  const members = model.nodes.filter(({ id, group }) => id === name || group === name);
  return members.some(
    ({ id, group }) => !unused?.includes(id) && (shown?.some((one) => one === id || one === group) ?? true),
  );
}

/** The recent level or growth of each harm of the drawn nodes, summed by its metric. */
function harmLevels(session: Session, scope: SignalScope): Map<string, number> {
  const { model, sim, playheadUs: nowUs } = session;
  const levels = new Map<string, number>();
  for (const { id, kind } of model.nodes.filter((one) => isShown(session, scope, one.id)))
    for (const { metric } of harmsOf(kind)) {
      const { name, type } =
        model.catalog.places.get(`${id}.${metric}`) ?? model.catalog.places.get(metric) ?? {};
      if (name === undefined) continue;
      const read = (fromUs: number): number =>
        (type === 'gauge' ? meanOf : countOf)(model, sim.world.metrics, name, fromUs, nowUs, nowUs) || 0;
      // It must last until now.
      const level = Math.min(
        read(nowUs - LATELY_US),
        (type === 'gauge' ? 1 : 6) * read(nowUs - LATELY_US / 6),
      );
      levels.set(metric, level + (name === metric ? 0 : (levels.get(metric) ?? 0)));
    }
  return levels;
}

/** Law 1: no all-clear while harm is clearly above that of the twin without faults, or offered work has stopped. */
function falseAllClears(
  session: Session,
  twin: Session,
  scope: SignalScope,
  { narration, facts }: Told,
): string[] {
  const isAllClear =
    facts.some(({ kind }) => kind === 'recovered') ||
    (narration.tone === 'calm' && facts.some(({ kind }) => kind === 'noErrors'));
  if (!isAllClear) return [];
  const usual = harmLevels(twin, scope);
  const high = [...harmLevels(session, scope)].filter(
    ([metric, level]) => level > 3 * (usual.get(metric) ?? 0) + 10,
  );
  const [now, without] = [session, twin].map(
    (one) => signalsIn(one, scope, [{ fromUs: one.playheadUs - LATELY_US, toUs: one.playheadUs }])[0],
  );
  const hasStopped = now.ok === 0 && without.ok >= 2 && now.offered + now.inFlight > 0;
  return [
    ...high.map(([metric, level]) => `${metric} is at ${level}`),
    ...(hasStopped ? ['no request succeeds'] : []),
  ];
}

/** Law 2: in a new scan, most of all affected requests have the named cause, and so has the example. */
function minorityCauses(session: Session, facts: readonly Fact[]): string[] {
  return facts.flatMap((fact) => {
    if (!('cause' in fact) || !fact.cause) return [];
    const { affected, example, scannedFromUs } = fact.cause;
    const scan = scanRun(session, scannedFromUs, session.playheadUs);
    const requests = recentlyAffected(scan, affected);
    const [evidence, actions] = [evidenceFor(scan, requests), actionsUntil(session, session.playheadUs)];
    const keys = requests.map((one) => causeKeys(evidence, findRequestCause(evidence, actions, one)));
    // The example stays for a while, so it may be older than those requests.
    const shown = scan.requests.get(example) ?? expect.fail('The example is not in the scan.');
    const named = causeKeys(evidence, findRequestCause(evidenceFor(scan, [shown]), actions, shown));
    const share =
      Math.max(...named.map((key, way) => keys.filter((one) => one[way] === key).length)) / keys.length;
    return share > 1 / 2 ? [] : `${named[1]} is the cause of only ${share} of the requests`;
  });
}

/** Law 4: a fact names only nodes that are drawn. */
function hiddenNames(session: Session, scope: SignalScope, { narration, facts }: Told): string[] {
  const hit = session.branch.inputs.flatMap(({ target }) => target.split(/[|,]/).map((name) => name.trim()));
  return [
    ...facts.flatMap(({ nodes = [] }) => nodes),
    ...nodesIn(narration.parts).filter((id) => !hit.includes(id)),
  ]
    .filter((name) => !isShown(session, scope, name))
    .map((name) => `${name} is not drawn`);
}

const runs = await variantRuns();

it.each(everyNth(runs, 7))('the facts of $name are true', { timeout: 600_000 }, (run) => {
  const { lab, scope } = run;
  const problems = SEEDS.flatMap((seed) => {
    const { knobs, inputs, moments } = randomTrial(run, seed);
    const [session, twin] = [sessionOf(lab, { knobs, inputs }), sessionOf(lab, { knobs })];
    return moments.flatMap((sec) => {
      for (const one of [session, twin]) one.advance(Math.round(sec * US_PER_S));
      const told = narrateWithFacts(session, { scope, step: null });
      if (!told) return [];
      return [
        ...falseAllClears(session, twin, scope, told),
        ...minorityCauses(session, told.facts),
        ...hiddenNames(session, scope, told),
      ].map(
        (problem) =>
          `seed ${seed}, ${inputs.join('; ')}, at ${sec} s: “${textOf(told.narration.parts)}” But: ${problem}`,
      );
    });
  });
  expect(problems).toEqual([]);
});

it.each(everyNth(runs, 14))(
  'no cause outlasts the clients of $name',
  { timeout: 60_000 },
  ({ lab, knobs, scope }) => {
    const { model, sim } = sessionOf(lab, { knobs });
    const present = model.nodes.filter((_, index) => sim.world.nodes[index].present);
    const clients = present.filter(({ kind }) => kind.isSource).map(({ id }) => id);
    const last = present.findLast(({ kind }) => !kind.isSource);
    if (clients.length === 0 || !last) return;
    const inputs = [...clients.flatMap((id) => [`2s isolate ${id}`, `8s kill ${id}`]), `7s kill ${last.id}`];
    const session = sessionOf(lab, { knobs, inputs });
    session.advance(10 * US_PER_S);
    const { world } = session.sim;
    const facts = narrateWithFacts(session, { scope, step: null })?.facts ?? [];
    expect(facts.filter((fact) => 'cause' in fact && fact.cause)).toEqual([]);
    const isIdle = world.nodes.every(({ calls }) =>
      calls.every(({ id, request }) => id === 0 || request === 0),
    );
    const waits = isIdle ? world.nodes.flatMap((one) => waitAt(session.model, world, one) ?? []) : [];
    expect(waits.filter(({ of }) => typeof of === 'string')).toEqual([]);
  },
);
