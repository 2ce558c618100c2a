// @slow
/** The laws of a report, on random drawings. */
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { cardOf, cardsOf, namesOf, type DrawnCard } from '../scenario/cards/cards';
import { usedCards } from '../builder/links';
import { costOf } from '../builder/cost';
import { valuesOf } from '../builder/kinds';
import { setCount } from '../builder/members';
import { draw, made, SHOP } from '../builder/testing/draw';
import { drawings, pick, sketch } from '../builder/testing/random';
import { cohortsBetween } from '../kernel/metrics/request-cohorts';
import { runSystem } from '../labs/testing/own-system';
import { builtIn as kinds } from '../scenario/model/parts';
import { checkScenario } from '../scenario/formats/scenarios/schema';
import type { Scenario } from '../scenario/system/types';
import { findFixes } from './shared/fixes/find-fixes';
import type { FixSearch } from './shared/fixes/types';
import { fixesText } from './shared/fixes/words';
import { capacitiesOf } from './testing/capacity-oracle';
import { inThreadRunner, planOf, resultOf } from './testing/breaking';
import { IMPACT_THRESHOLD } from './shared/comparing';
import type { Report, Sample } from './shared/findings';
import { severityOf } from './shared/incidents/incident';
import { makeReport } from './shared/report';
import { reportText } from './shared/report-text';

const numRuns = isLong ? 20 : 2;
const timeout = 600_000;
const OFF = 0.15;
/** The search for the tipping load ends with a step of this size. */
const STEP = 1 / 16;

const seen = { capacityExcuses: 0, growthExcuses: 0, mends: 0 };

async function reportOf(scenario: Scenario, limitMs?: number): Promise<Report> {
  const plan = planOf(scenario);
  return resultOf(await makeReport(plan, inThreadRunner(plan), { limitMs }));
}

/** In CI only the worst failure is fixed. */
function fixesOf(scenario: Scenario, report: Report): Promise<FixSearch> {
  return findFixes(kinds, report, inThreadRunner(planOf(scenario)), isLong ? {} : { budgetEvents: 1 });
}

/** Plays the run of a number again, and reads its metrics. */
function replay(scenario: Scenario, { seed, inputs, fromUs, toUs }: Sample) {
  const [from, to] = [Math.ceil(fromUs / 1e6), Math.ceil(toUs / 1e6)];
  const run = runSystem({ ...scenario, seed }, to, inputs);
  const sum = ({ members }: DrawnCard, read: (id: string) => number): number =>
    members.reduce((all, { id }) => all + (read(id) || 0), 0);
  const count = (card: DrawnCard, metric: string): number =>
    sum(card, (id) => run.count(`${id}.${metric}`, from));
  const mean = (card: DrawnCard, metric: string): number =>
    sum(card, (id) => run.mean(`${id}.${metric}`, from, to));
  return { count, mean };
}

function checkCapacity(scenario: Scenario, report: Report): void {
  const { tips, perSec, full, why, run } = resultOf(report.slowRise ?? report.load ?? 'No load.');
  const { count, mean } = replay(scenario, run);
  const whole = { ...scenario, nodes: scenario.nodes.map((node) => ({ ...node, present: true })) };
  const capacities = capacitiesOf(
    whole,
    (cache) => 1 - count(cache, 'hits') / (count(cache, 'lookups') || 1),
  );
  const [least] = capacities.values();
  const about = `${full.join()} at ${perSec.join()}; on paper ${[...capacities].slice(0, 2).join(' ')}`;
  expect(perSec[1] / least, about).toBeLessThan(1 + OFF);
  const isFull = (name: string): boolean => (capacities.get(name) ?? Infinity) < least * (1 + OFF);
  if (!tips || (perSec[0] / least > 1 - OFF && full.length > 0 && full.every(isFull))) return;
  seen.capacityExcuses++;
  expect(why, about).not.toBeNull();
  // The excuse shows in the metrics: requests wait at the part that it names, or the full part has idle workers.
  const waitedFor = cardOf(whole, /queue at (\S+)\.$/.exec(why ?? '')?.[1] ?? '');
  const card = resultOf(cardOf(whole, full[0]) ?? 'No full part.');
  const workers = card.count * Number(valuesOf(kinds, card.members[0]).workers);
  if (waitedFor) expect(mean(waitedFor, 'queueLength'), about).toBeGreaterThan(0.1);
  else if (card.part?.id === 'key-value')
    expect(mean(card, 'diskQueue') / card.count, about).toBeGreaterThan(1);
  else expect(mean(card, 'busyWorkers') / workers, about).toBeLessThan(0.95);
}

/** Ranges of three seeds often part by chance, so a row is worse by what the report itself calls harm. */
function worseIn(after: Report, before: Report): { says: string; inputs: string[] }[] {
  const rows = after.failures.flatMap(({ part, fault, sparesLeader, title, harmed: impacted, run }) => {
    const old = before.failures.find(
      (one) => one.part === part && one.fault === fault && one.sparesLeader === sparesLeader,
    );
    return old && impacted[0] > old.harmed[1] + IMPACT_THRESHOLD
      ? { says: `${title}: ${old.harmed[1]} → ${impacted[0]}`, inputs: run.inputs }
      : [];
  });
  const [was, is] = [before.load?.perSec[0] ?? 0, after.load?.tips ? after.load.perSec[1] : Infinity];
  return is < was * (1 - STEP) ? [...rows, { says: `tipping load: ${was} → ${is}`, inputs: [] }] : rows;
}

async function checkGrowth(scenario: Scenario, report: Report, nth: number): Promise<void> {
  const used = usedCards(kinds, scenario);
  const cards = cardsOf(scenario).filter(({ name, part }) => used.has(name) && part?.rank !== 0);
  const { name, count } = pick(cards, nth);
  const grown = made(setCount(kinds, scenario, name, count + 1));
  const after = await reportOf(grown, report.limitMs);
  const worse = worseIn(after, report);
  if (worse.length === 0) return;
  seen.growthExcuses++;
  const excuse = after.growth.find((words) => new RegExp(` of ${name}[ ,]`).test(words));
  expect(excuse, `One more of ${name}: ${worse.map(({ says }) => says).join('; ')}`).toBeDefined();
  // The excuse shows in the metrics: the parts that it names get more requests.
  const names = excuse?.split('load for ')[1].split(/ and |\./) ?? [];
  const [was, is] = [scenario, grown].map((one) => {
    const run = runSystem(
      one,
      30,
      worse[0].inputs.filter((input) => cardOf(scenario, input.split(' ')[2])),
    );
    const members = names.flatMap((other) => cardOf(one, other)?.members ?? []);
    return members.reduce((sum, { id }) => sum + run.count(`${id}.requests.arrived`), 0);
  });
  expect(is).toBeGreaterThan(was);
}

function checkNames(scenario: Scenario, report: Report, fixSearch: FixSearch): void {
  const drawn = cardsOf(scenario).map(({ name }) => name);
  const words = `${reportText(report)} ${fixesText(fixSearch)}`.split(/[^\w-]+/);
  expect(namesOf(scenario).filter((name) => !drawn.includes(name) && words.includes(name))).toEqual([]);
  const broken = new Set(report.failures.map(({ part }) => part));
  expect([...broken, ...report.unbroken.map(({ part }) => part)].sort()).toEqual(drawn.toSorted());
  for (const { part, run } of report.failures)
    expect(cardOf(scenario, part)?.members.map(({ id }) => id)).toContain(run.inputs[0].split(' ')[2]);
}

/** The incidents agree with the rows' shares and order, and each lasting one has a fix or a sentence. */
function checkIncidents({ failures }: Report, { mends, unmended, untried }: FixSearch): void {
  const covered = [
    ...mends.flatMap(({ cures, alsoCures }) => [cures, ...alsoCures]),
    ...unmended,
    ...untried,
  ];
  for (const { title, incident, run } of failures) {
    expect(incident.requests[1], title).toBeLessThanOrEqual(1.25 * (run.harmed + run.unsent) + 5);
    if (run.share > 0.95 && incident.requests[0] > run.asked / 2)
      expect(incident.outcome, title).toBe('lasts');
    if (severityOf(incident) === 2) expect(covered.join('\n')).toContain(title);
  }
  const severities = failures.map(({ incident }) => severityOf(incident));
  expect(severities).toEqual(severities.toSorted((a, b) => b - a));
}

function checkAdvice(scenario: Scenario, report: Report, { mends: fixes }: FixSearch): void {
  seen.mends += fixes.length;
  expect(reportText(report)).not.toMatch(/: try /);
  for (const { says, before, after, incidents, euros, run, scenario: fixed } of fixes) {
    expect(checkScenario(JSON.parse(JSON.stringify(fixed))).ok, says).toBe(true);
    expect(euros, says).toBe(costOf(fixed) - costOf(scenario));
    const was = incidents?.before;
    if (!was || (was.outcome !== 'lasts' && !was.backlog && was.lostWrites[1] === 0))
      expect(after[1], says).toBeLessThan(before[0]);
    if (was?.lostWrites[1] === 0) expect(incidents?.after.lostWrites, says).toEqual([0, 0]);
    const { session } = runSystem({ ...fixed, seed: run.seed }, run.toUs / 1e6 + 11, run.inputs);
    const { asked, givenUp } = cohortsBetween(session.sim.world.metrics, run.fromUs, run.toUs);
    if (run.settledAtUs === undefined) expect(asked, says).toBe(run.asked);
    expect(givenUp / asked, says).toBeLessThanOrEqual(after[1]);
  }
}

for (const [nth, scenario] of (await fc.sample(drawings, { numRuns, seed: 1 })).entries()) {
  describe(`drawing ${nth}: ${sketch(scenario)}`, { timeout }, () => {
    let report: Report;
    let fixSearch: FixSearch;
    beforeAll(async () => {
      report = await reportOf(scenario);
      fixSearch = await fixesOf(scenario, report);
    }, timeout);

    it('more does not hurt, or the report says why', () => checkGrowth(scenario, report, nth));
    it('capacity is arithmetic, or the report says why not', () => {
      checkCapacity(scenario, report);
    });
    it('only what was drawn is named, and each component is broken or named as not broken', () => {
      checkNames(scenario, report, fixSearch);
    });
    it('each failure is told as an incident', () => {
      checkIncidents(report, fixSearch);
    });
    it('advice has been tried', () => {
      checkAdvice(scenario, report, fixSearch);
    });
  });
}

it('four fifths of the drawings need no excuse, and most get a fix @long', () => {
  expect(seen.capacityExcuses).toBeLessThanOrEqual(numRuns / 5);
  expect(seen.growthExcuses).toBeLessThanOrEqual(numRuns / 5);
  expect(seen.mends).toBeGreaterThan(numRuns / 2);
});

it('says why a second balancer makes the crash of a queue worse', { timeout }, async () => {
  const shop = draw(`${SHOP} queue worker api>jobs jobs>worker`);
  const excuses = seen.growthExcuses;
  await checkGrowth(shop, await reportOf(shop), 0);
  expect(seen.growthExcuses).toBe(excuses + 1);
});
