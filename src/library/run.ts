/** `run`: one run, and its summary. */
import { US_PER_S } from '../kernel/shared/time';
import { describeOtherVersion, isOfOtherEngine, isSameRun } from '../run/shared/saved-moment';
import { DERIVED_METRICS } from '../run/metrics/metrics-of';
import type { RunSummary } from '../run/metrics/view';
import type { SweepPlan } from '../run/shared/sweep/sweep-plan';
import { failingIn, hasBacklog } from './failing';
import type { Host } from './host';
import { readSeed } from './options';
import { readPlan, type PlanWords } from './plan';
import { signalSeries } from './signals';
import type { Subject } from './subject';
import { narratedRun } from './narrated-run';
import type { SignalSeries } from './types';
import { scopeOfRun, variantOfRun } from './variant';

/** From about this length on, garbage would fill most of the heap. */
const LONG_RUN_US = 3_600 * US_PER_S;

export interface RunWords extends PlanWords {
  seed?: string;
  signals?: boolean;
}

export function runSubject(
  host: Host,
  found: Subject,
  options: RunWords,
): {
  plan: SweepPlan;
  result: RunSummary & {
    variant: string | null;
    told: string | null;
    failing?: string;
    signals?: SignalSeries;
  };
} {
  const { recorded } = found;
  const seed = readSeed(options.seed, recorded?.moment.seed ?? found.scenario.seed);
  const plan = readPlan(host, found, options, [seed, seed]);
  const isAsRecorded = recorded && ![options.seed, options.until, options.set, options.input].some(Boolean);
  const events = isAsRecorded ? recorded.moment.events || Infinity : Infinity;
  const scope = scopeOfRun(host.catalogue, found, plan);
  // A run with inputs is narrated, and discards its metrics windows when V8 already counts them as old objects.
  if (plan.untilUs > LONG_RUN_US) host.saveMemory?.(plan.inputs.length > 0);
  const { summary, refusals, told: text } = narratedRun(host.catalogue, plan, events, scope);
  // An input without an effect is part of the run, as in the page.
  for (const sentence of refusals) host.note(sentence);
  const reached = { us: summary.untilUs, events: summary.events, hash: summary.traceHash };
  const isSame = found.guide
    ? !isOfOtherEngine(found.guide.own)
    : recorded && isSameRun(recorded.moment, reached);
  if (isAsRecorded && !(recorded.known && isSame)) host.note(describeOtherVersion(plan.inputs, false));
  const isOwn = found.charts === null || Boolean(recorded?.moment.scenario);
  const hasFailures = DERIVED_METRICS.errorsPerSec.plus.some((name) => name in summary.metrics);
  const failing = isOwn && (hasFailures || hasBacklog(summary)) ? failingIn(host.catalogue, plan) : null;
  const signals = options.signals === true ? signalSeries(host.catalogue, plan, scope) : null;
  const variant = variantOfRun(host.catalogue, found, plan)?.id ?? null;
  return {
    plan,
    result: {
      ...summary,
      variant,
      told: text,
      ...(failing !== null && { failing }),
      ...(signals && { signals }),
    },
  };
}
