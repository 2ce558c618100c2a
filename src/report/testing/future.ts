/** Test oracle: plays a run on beside its fault-free twin. It counts by itself, and uses nothing of `run/recovery`. */
import type { Input } from '../../kernel/shared/input';
import type { Model } from '../../kernel/model';
import { Simulation } from '../../kernel/simulation';
import { US_PER_S } from '../../kernel/shared/time';
import { RequestTracker } from '../runs/request-tracker';
import { readMetric } from '../runs/simulation-factory';

const TIMES_AS_LONG = 5;
/** A class fails if its error rate is this far above the twin's, beyond three standard deviations. */
const ERROR_MARGIN = 0.02;
/** A request that has not ended after this time has failed. */
const PATIENCE_SEC = 10;
const BACKLOG_GAUGE = /\.(waiting|postponed|lag|outbox|buffered|underway|toApply)$/;
const POSITION_GAUGE = /\.(commitIndex|delivered|learnt|executed)$/;

/** The requests of a run, and its gauges at each second. */
function record(model: Model, seed: number, inputs: readonly Input[], untilSec: number) {
  const sim = new Simulation(model, { seed, without: ['past', 'hash', 'invariants', 'histograms'] });
  sim.setInputs(inputs);
  const tracker = new RequestTracker(sim, Infinity);
  const names = [...model.catalog.places].flatMap(([name, { type }]) => (type === 'gauge' ? name : []));
  const gauges = new Map(names.map((name) => [name, [] as number[]]));
  for (let sec = 0; sec <= untilSec + PATIENCE_SEC; sec++) {
    sim.advance(sec * US_PER_S);
    for (const [name, values] of gauges) values.push(readMetric(sim, name));
  }
  return { tracker, gauges };
}

type Recording = ReturnType<typeof record>;

function countClasses({ tracker }: Recording, sec: number): Map<string, { sent: number; failed: number }> {
  const classes = new Map<string, { sent: number; failed: number }>();
  for (const request of tracker.requests) {
    if (request.sentUs < sec * US_PER_S || request.sentUs > TIMES_AS_LONG * sec * US_PER_S) continue;
    const name = tracker.classOf({ ...request, type: request.type === 'write' ? 'write' : '' });
    const { sent = 0, failed = 0 } = classes.get(name) ?? {};
    classes.set(name, { sent: sent + 1, failed: failed + Number(!request.isGood) });
  }
  return classes;
}

function failingClasses(run: Recording, twin: Recording, sec: number): string[] {
  const usual = countClasses(twin, sec);
  return [...countClasses(run, sec)].flatMap(([name, { sent, failed }]) => {
    const other = usual.get(name) ?? { sent: 1, failed: 0 };
    const expected = (other.failed / other.sent + ERROR_MARGIN) * sent;
    return failed > expected + 3 * Math.sqrt(expected)
      ? `${failed} of ${sent} ${name} fail, and ${other.failed} in the twin`
      : [];
  });
}

/** Backlogs that end above all that the twin has had and have not shrunk, and replicas that stand still. */
function stuckGauges(run: Recording, twin: Recording, sec: number, broken: readonly string[]): string[] {
  return [...run.gauges].flatMap(([name, values]) => {
    const usual = twin.gauges.get(name) ?? [];
    const end = TIMES_AS_LONG * sec;
    const lowest = Math.min(...values.slice(end - sec, end));
    const isStuck = BACKLOG_GAUGE.test(name)
      ? lowest > Math.max(...usual, ...values.slice(0, sec + 1)) ||
        (broken.length === 0 && lowest > Math.max(...usual))
      : POSITION_GAUGE.test(name) &&
        values[end] === values[sec] &&
        usual[end] > usual[sec] &&
        !broken.includes(name.split('.')[0]);
    return isStuck
      ? `${name} goes from ${values[sec]} to ${values[end]}, and to ${usual[end]} in the twin`
      : [];
  });
}

/** A statement at a whole second that it is over: for requests alone, or for the whole system. */
export interface AllClear {
  sec: number;
  isOfSystem: boolean;
  text: string;
}

/** What contradicts these statements when the run is played five times as long. */
export function contradictions(
  model: Model,
  seed: number,
  inputs: readonly Input[],
  claims: readonly AllClear[],
): string[] {
  if (claims.length === 0) return [];
  const untilSec = TIMES_AS_LONG * Math.max(...claims.map(({ sec }) => sec));
  const [run, twin] = [inputs, []].map((some) => record(model, seed, some, untilSec));
  const broken = inputs.filter(({ untilUs }) => untilUs === null).map(({ target }) => target);
  return claims.flatMap(({ sec, isOfSystem, text }) =>
    [...failingClasses(run, twin, sec), ...(isOfSystem ? stuckGauges(run, twin, sec, broken) : [])].map(
      (problem) => `At ${sec} s: “${text}” But ${problem}.`,
    ),
  );
}
