/** Crashes or isolates one node of a lab's variant, and compares the run with the same one without the fault. */
import type { Model } from '../../kernel/model';
import { createStreams, nextBelow, streamOffset } from '../../kernel/random/random';
import { US_PER_S } from '../../kernel/shared/time';
import { Simulation } from '../../kernel/simulation';
import type { Lesson } from '../../scenario/lab/lesson';
import type { Lab } from '../../scenario/lab/types';
import { knobsOfVariant, type ExpectedFailure, type Variant } from '../../scenario/lab/variants';
import { buildModel } from '../../scenario/model/build';
import { builtIn } from '../../scenario/model/parts';
import { inputsOf } from './runs';

export interface Trial {
  action: 'crash' | 'isolate';
  node: string;
  group: string;
  fromMs: number;
  toMs: number;
}

export interface Failure {
  /** As in `ExpectedFailure`. */
  of: string;
  detail: string;
}

const LENGTHS_MS = [5000, 120_000];
const START_MS = { earliest: 5000, range: 10_000 };
const GRACE_SEC = 60;
/** Errors are counted over the first of these windows, and over the next only while they exceed the baseline's. */
const WINDOWS_SEC = [10, 60, 240];
const LEAST_SUCCESSES = 0.95;
const ERROR_STATUSES = ['failed', 'rejected', 'timedOut', 'dropped'];

/** The variants of a lab. One without a menu has only its opening, whose id is empty. */
export function variantsOf({ variants }: Lesson): readonly Variant[] {
  return variants?.list ?? [{ id: '', title: '', summary: '', knobs: {} }];
}

export function modelOf({ scenario, invariants }: Lab, lesson: Lesson, variant: Variant): Model {
  // A variant that is a bug on purpose promises nothing.
  const promised = invariants.filter(
    (id) => variant.exception?.kind !== 'bug' && !variant.waives?.includes(id),
  );
  return buildModel(builtIn, scenario, knobsOfVariant(lesson, variant), scenario.seed, promised);
}

/** Each fault of each node that the variant uses. Some bugs show only at some instants, so the start is drawn. */
export function trialsOf({ nodes }: Model, { id, unused }: Variant, seed: number): Trial[] {
  const streams = createStreams();
  const used = nodes.filter(
    (node) => node.present && !unused?.nodes.some((name) => name === node.id || name === node.group),
  );
  return used.flatMap(({ id: node, group }) => {
    const offset = streamOffset(streams, seed, `opening/${id}/${node}`);
    return (['crash', 'isolate'] as const).flatMap((action) =>
      LENGTHS_MS.map((lengthMs) => {
        const fromMs = START_MS.earliest + nextBelow(streams.words, offset, START_MS.range);
        return { action, node, group, fromMs, toMs: fromMs + lengthMs };
      }),
    );
  });
}

/** The trial in the words of the command line. */
export function inputOf({ action, node, fromMs, toMs }: Trial): string {
  return `${fromMs}ms..${toMs}ms ${action} ${node}`;
}

export function isExpected(
  { of, after }: ExpectedFailure,
  { node, group }: Trial,
  failure: Failure,
): boolean {
  return of.includes(failure.of) && (after?.some((name) => name === node || name === group) ?? true);
}

interface Totals {
  successes: number;
  errors: number;
}

/** Counts a run's requests between two whole seconds, and advances it as far as that needs. */
function counterOf(sim: Simulation): (fromSec: number, toSec: number) => Totals {
  const totals: Totals[] = [];
  const count = (status: string): number =>
    sim.world.metrics.counters[sim.model.catalog.places.get(`requests.${status}`)?.index ?? NaN];
  return (fromSec, toSec) => {
    while (totals.length <= toSec) {
      sim.advance(totals.length * US_PER_S);
      const errors = ERROR_STATUSES.reduce((sum, status) => sum + count(status), 0);
      totals.push({ successes: count('completed'), errors });
    }
    return {
      successes: totals[toSec].successes - totals[fromSec].successes,
      errors: totals[toSec].errors - totals[fromSec].errors,
    };
  };
}

/** Returns a function that lists what is still pending of the requests, and their calls, that began before a time. */
function watchPending(sim: Simulation, beforeUs: number): () => string[] {
  // A crash ends a node's requests without a report, so the later ones are counted, and taken from all that are open.
  const later = sim.world.nodes.map(() => 0);
  sim.onRequest = (node, sinceUs, status) => {
    if (sinceUs >= beforeUs) later[node] += status === null ? 1 : -1;
  };
  return () =>
    sim.world.nodes.flatMap(({ id, index, openLogical, calls }) => {
      const requests = openLogical - later[index];
      const old = calls.filter((call) => call.id > 0 && call.request > 0 && call.startedAtUs < beforeUs);
      if (requests > 0) return `${requests} requests of ${id}`;
      return old.length > 0 ? `${old.length} calls of ${id}` : [];
    });
}

/** Three standard deviations of the difference between two Poisson counts. A count of 0 may have a mean of 1. */
function noiseOf(count: number): number {
  return 3 * Math.sqrt(2 * Math.max(1, count));
}

/** Returns a function that runs a trial. All its trials share one baseline. */
export function judgeOf(model: Model): (trial: Trial) => Failure[] {
  const countBaseline = counterOf(new Simulation(model, { without: ['windows', 'hash', 'invariants'] }));
  return (trial) => {
    const sim = new Simulation(model, { without: ['windows', 'hash', 'histograms'] });
    sim.setInputs(inputsOf([inputOf(trial)]));
    const listPending = watchPending(sim, trial.toMs * 1000);
    const count = counterOf(sim);
    const fromSec = Math.ceil(trial.toMs / 1000) + GRACE_SEC;
    count(0, fromSec);
    const pending = listPending();
    const failures: Failure[] = pending.length > 0 ? [{ of: 'pending', detail: pending.join(', ') }] : [];
    for (const sec of WINDOWS_SEC) {
      const usual = countBaseline(fromSec, fromSec + sec);
      const { successes, errors } = count(fromSec, fromSec + sec);
      const leastSuccesses = LEAST_SUCCESSES * usual.successes;
      if (errors <= usual.errors && successes >= leastSuccesses) break;
      if (sec !== WINDOWS_SEC.at(-1)) continue;
      // A system that has stopped sending has no errors, so missing successes count too.
      if (
        errors > usual.errors + noiseOf(usual.errors) ||
        successes < Math.min(leastSuccesses, usual.successes - noiseOf(usual.successes))
      )
        failures.push({
          of: 'errors',
          detail: `${errors} failed and ${successes} succeeded, for ${usual.errors} and ${usual.successes}`,
        });
    }
    for (const [index, { brokenAtUs }] of sim.world.invariants.entries())
      if (brokenAtUs >= 0)
        failures.push({ of: model.invariants[index].id, detail: `violated at ${brokenAtUs / US_PER_S} s` });
    return failures;
  };
}
