/** Random schedules for the labs of consensus: bad links all the time, and the faults of a search on top. */
import { isLong } from '../../kernel/testing/effort';
import { invariantStatuses } from '../../kernel/invariants/invariant';
import type { Model } from '../../kernel/model';
import { Simulation } from '../../kernel/simulation';
import { at, during } from '../../kernel/testing/tiny';
import { US_PER_MS } from '../../kernel/shared/time';
import { drawSchedule, faultMenu } from '../../run/search/schedule';
import { buildModel, type KnobValues } from '../../scenario/model/build';
import { experimentSetup } from '../../scenario/lab/experiment';
import { builtIn } from '../../scenario/model/parts';
import type { Lab } from '../../scenario/lab/types';

export const SCHEDULES = isLong ? 20_000 : 250;

export interface Schedules {
  lab: Lab;
  /** The seeds take these settings in turn. */
  settings: readonly KnobValues[];
  invariants: readonly string[];
  faultsEndMs: number;
  /** Inputs that every run has, in the words of the command line. */
  more?: readonly string[];
}

interface Plan extends Schedules {
  /** When the faults have ended, a new request must be answered within this time. */
  answersWithinMs: number;
  /** What must hold within that time instead, where answers do not show a recovery. */
  isWell?: (sim: Simulation) => boolean;
}

/** Each link between servers loses, duplicates or reorders messages. */
function badLinks({ nodes }: Model, seed: number, untilMs: number) {
  const ids = nodes.filter(({ present, kind }) => present && !kind.isSource).map(({ id }) => id);
  const links = ids.flatMap((a, i) => ids.slice(i + 1).map((b) => `${a}<->${b}`));
  return links.map((link, i) =>
    during(0, untilMs, (['loss', 'duplicate', 'reorder'] as const)[(seed + i) % 3], link, 0.25),
  );
}

/** Makes the run of a seed, with its faults, before its first event. */
export function scheduledRuns(plan: Schedules): (seed: number, hasHash?: boolean) => Simulation {
  const { lab, faultsEndMs } = plan;
  const models = plan.settings.map((knobs) => buildModel(builtIn, lab.scenario, knobs, 1, plan.invariants));
  // Faults of nodes come first in a menu. They count three times, because crashes find the most.
  const menus = models.map((model) => faultMenu(model, false)).map((menu) => [menu[0], menu[0], ...menu]);
  const rules = { untilUs: faultsEndMs * US_PER_MS, maxFaults: 12, healed: false };
  const more = experimentSetup(lab, { inputs: plan.more }, false).inputs;
  return (seed, hasHash = false) => {
    const turn = seed % models.length;
    const sim = new Simulation(models[turn], { seed, without: hasHash ? ['windows'] : ['windows', 'hash'] });
    const faults = drawSchedule(menus[turn], rules, seed).filter(({ action }) => action !== 'spike');
    const links = badLinks(models[turn], Math.floor(seed / models.length), faultsEndMs);
    sim.setInputs([...links, ...faults, ...more, at(faultsEndMs, 'heal')]);
    return sim;
  };
}

/** The first problems that the schedules find, in words: broken invariants, and clusters that do not recover. */
export function troubleIn(plan: Plan, schedules = SCHEDULES): string[] {
  const runOf = scheduledRuns(plan);
  const found: string[] = [];
  for (let seed = 1; seed <= schedules && found.length < 5; seed++) {
    const sim = runOf(seed);
    sim.advance(plan.faultsEndMs * US_PER_MS);
    const recovers = recoversInTime(sim, plan);
    const broken = invariantStatuses(sim).find(({ brokenAtUs }) => brokenAtUs >= 0);
    if (broken || !recovers) found.push(`seed ${seed}: ${broken?.says ?? 'no recovery in time'}`);
  }
  return found;
}

function recoversInTime(sim: Simulation, { faultsEndMs, answersWithinMs, isWell }: Plan): boolean {
  const { index = -1 } = sim.model.catalog.places.get('requests.completed') ?? {};
  const answered = (): number => sim.world.metrics.counters[index];
  // Each of the two clients may have one old request.
  const goal = answered() + 3;
  for (let ms = 0; ms <= answersWithinMs; ms += 100) {
    sim.advance((faultsEndMs + ms) * US_PER_MS);
    if (isWell ? isWell(sim) : answered() >= goal) return true;
  }
  return false;
}
