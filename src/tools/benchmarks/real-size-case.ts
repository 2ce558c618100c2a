/** The report and its fixes on a shop of ten components at 10,000 req/s: 56 instances in three zones. */
import { add } from '../../builder/add';
import { connect } from '../../builder/connect';
import { setParam } from '../../builder/edits';
import { setZones } from '../../builder/members';
import type { Edit } from '../../builder/settle';
import type { ParamValues } from '../../kernel/shared/params';
import { limitHeapGrowth } from '../../library/heap';
import { inThreads } from '../../library/threads';
import type { Report } from '../../report/shared/findings';
import { findFixes } from '../../report/shared/fixes/find-fixes';
import { FIX_KINDS } from '../../report/shared/fixes/kinds';
import { makeReport, type ReportOptions } from '../../report/shared/report';
import { dispatchTo, type ResiliencePlan } from '../../report/shared/jobs';
import { createJobRunner } from '../../report/runs/runner';
import { cardOf } from '../../scenario/cards/cards';
import { PALETTE } from '../../scenario/cards/palette';
import { builtIn, loadParts } from '../../scenario/model/parts';
import { emptyScenario, type Scenario } from '../../scenario/system/types';
import { check, size } from './measure';
import { processorMs } from './processor';

const PER_SEC = 10_000;
/** The rate for the test of the cases. */
const TRIAL_PER_SEC = 5;
const FIRST_ROWS = 3;
const THREADS = 2;
const ZONES = ['a', 'b', 'c'];
const POD = { workers: 200, cores: 4, queueCapacity: 200 };
const DATABASE = { workers: 64, serviceTimeMs: 4, applyTimeMs: 0.2 };

const COMPONENTS: [name: string, part: string, count: number, ParamValues][] = [
  ['clients', 'clients', 1, { keys: 1_000_000, writeRatio: 0.05 }],
  ['lb', 'balancer', 3, {}],
  ['web', 'service', 21, { ...POD, serviceTimeMs: 3 }],
  ['catalog', 'service', 12, { ...POD, serviceTimeMs: 1.5 }],
  ['cache', 'cache', 3, { capacity: 500_000, ttlMs: 300_000, startsWarm: true }],
  ['products', 'replica', 3, DATABASE],
  ['checkout', 'service', 6, { ...POD, serviceTimeMs: 10 }],
  ['bank', 'partner', 1, { workers: 500, serviceTimeMs: 80 }],
  ['orders', 'replica', 3, DATABASE],
  ['mails', 'queue', 1, {}],
  ['mailer', 'worker', 3, { workers: 32, serviceTimeMs: 50 }],
];
const LINKS =
  'clients>lb lb>web catalog>cache catalog>products checkout>bank checkout>orders checkout>mails mails>mailer';

const membersName = (scenario: Scenario, name: string): string =>
  cardOf(scenario, name)?.members[0].group ?? name;

function made(edit: Edit): Scenario {
  if (!edit.ok) throw new Error(edit.problem);
  return edit.value;
}

export function drawShop(perSec: number): Scenario {
  const set = (begun: Scenario, name: string, values: ParamValues): Scenario =>
    Object.entries(values).reduce(
      (one, [param, value]) => made(setParam(builtIn, one, membersName(one, name), param, value)),
      begun,
    );
  let shop = emptyScenario('Shop');
  for (const [name, part, count, values] of COMPONENTS) {
    shop = set(made(add(builtIn, shop, part, name, count)), name, values);
    if (count > 1) shop = made(setZones(shop, name, ZONES));
  }
  for (const [from, to] of LINKS.split(' ').map((link) => link.split('>')))
    shop = made(connect(builtIn, shop, from, null, to));
  shop = set(shop, 'web', { callsOnRead: 'catalog', callsOnWrite: 'checkout' });
  return set(shop, 'clients', { ratePerSec: perSec });
}

async function loadPlan(): Promise<ResiliencePlan> {
  await Promise.all([loadParts({ nodes: PALETTE }, []), loadParts(FIX_KINDS, [])]);
  const scenario = drawShop(size.share === 1 ? PER_SEC : TRIAL_PER_SEC);
  return { scenario, knobs: {}, seed: 1, invariants: [], inputs: [] };
}

async function reported(options: ReportOptions = {}): Promise<{ report: Report; startMs: number }> {
  const plan = await loadPlan();
  const startMs = processorMs();
  const run = createJobRunner(builtIn, plan);
  const ask = dispatchTo([(job) => Promise.resolve(run(job))]);
  const report = await makeReport(plan, ask, options);
  if (typeof report === 'string') throw new Error(report);
  return { report, startMs };
}

const secondsSince = (startMs: number): number => (processorMs() - startMs) / 1000;

/** Seconds of processor time until the first rows are there. */
export async function firstRowsSec(): Promise<number> {
  let stop = (): void => undefined;
  const whenStopped = new Promise<void>((resolve) => (stop = resolve));
  let endMs = Infinity;
  const onFindings: ReportOptions['onFindings'] = ({ failures }) => {
    if (failures.length < FIRST_ROWS) return;
    endMs = Math.min(endMs, processorMs());
    stop();
  };
  const { startMs } = await reported({ whenStopped, onFindings });
  return (endMs - startMs) / 1000;
}

/** Seconds of processor time for all findings. */
export async function findingsSec(): Promise<number> {
  const { report, startMs } = await reported();
  check(
    report.coverage.isComplete && report.calm.harmed[1] < 0.01,
    'The shop is not healthy, or not fully tried.',
  );
  return secondsSince(startMs);
}

export interface FixesCost {
  /** From the end of the findings: the time by the clock, and the processor time for each thread. */
  elapsedSec: number;
  processorSec: number;
  /** The peak memory of the process, over findings and fixes. */
  peakGb: number;
}

/**
 * Makes the report and its fixes in two threads, as the command line does.
 * @param thread a script that calls `serveThread`
 */
export async function measureFixes(thread: URL): Promise<FixesCost> {
  const plan = await loadPlan();
  const host = { catalogue: builtIn, note: console.error, thread };
  limitHeapGrowth();
  return inThreads(host, 'report', plan, THREADS, async (threads) => {
    const ask = dispatchTo(threads);
    const report = await makeReport(plan, ask, {});
    if (typeof report === 'string') throw new Error(report);
    const [clockStartMs, startMs] = [performance.now(), processorMs()];
    const { mends: fixes, unmended } = await findFixes(builtIn, report, ask);
    check(fixes.length + unmended.length > 0, 'No fix was tried.');
    return {
      elapsedSec: (performance.now() - clockStartMs) / 1000,
      processorSec: secondsSince(startMs) / THREADS,
      peakGb: process.resourceUsage().maxRSS / 1024 / 1024,
    };
  });
}
