/** *Break it for me* and *Fix it for me* on a shop of ten parts. */
import { dispatchTo } from '../../report/shared/jobs';
import { makeReport } from '../../report/shared/report';
import { createJobRunner } from '../../report/runs/runner';
import { BUDGET_EVENTS } from '../../report/shared/sizing';
import { FIX_KINDS } from '../../report/shared/fixes/kinds';
import { findFixes } from '../../report/shared/fixes/find-fixes';
import { builtIn, loadParts } from '../../scenario/model/parts';
import type { Scenario, ScenarioNode } from '../../scenario/system/types';
import { check, sized } from './measure';
import { processorMs } from './processor';

function node(id: string, kind: string, params: ScenarioNode['params'], group?: string): ScenarioNode {
  return { id, kind, group, at: [0, 0], params };
}

const WEB = { workers: 16, serviceTimeMs: 10, callsOnRead: 'catalog', callsOnWrite: 'checkout' };
const nodes = [
  node('clients', 'traffic-source', { to: 'lb', ratePerSec: 100, writeRatio: 0.2, timeoutMs: 2000 }),
  node('lb', 'balancer', { servers: 'web' }),
  ...[1, 2, 3].map((nth) => node(`web${nth}`, 'service', WEB, 'web')),
  node('catalog', 'service', { workers: 16, serviceTimeMs: 10, data: 'cache products' }),
  node('cache', 'cache', {}),
  node('products', 'database', { workers: 8, serviceTimeMs: 10 }),
  node('checkout', 'service', {
    workers: 16,
    serviceTimeMs: 10,
    calls: 'bank',
    data: 'orders',
    events: 'mails',
  }),
  node('bank', 'service', { workers: 16, serviceTimeMs: 80 }),
  node('orders', 'database', { workers: 8, writeTimeMs: 10 }),
  node('mails', 'queue', {}),
  node('mailer', 'service', { workers: 16, serviceTimeMs: 100, takesFrom: 'mails' }),
];
const scenario: Scenario = { version: 2, title: 'Shop', seed: 1, pace: 1, nodes, links: [] };

const budget = (events: number) => ({ budgetEvents: Math.max(20_000, sized(events)) });

async function reported() {
  await Promise.all([loadParts(scenario, []), loadParts(FIX_KINDS, [])]);
  const plan = { scenario, knobs: {}, seed: 1, invariants: [], inputs: [] };
  const startMs = processorMs();
  const run = createJobRunner(builtIn, plan);
  const ask = dispatchTo([(job) => Promise.resolve(run(job))]);
  const report = await makeReport(plan, ask, budget(BUDGET_EVENTS));
  if (typeof report === 'string') throw new Error(report);
  return { report, ask, sec: (processorMs() - startMs) / 1000 };
}

/** Seconds of processor time. */
export async function reportSec(): Promise<number> {
  return (await reported()).sec;
}

/** Seconds of processor time after the findings. */
export async function fixesSec(): Promise<number> {
  const { report, ask } = await reported();
  const startMs = processorMs();
  const { mends: fixes, unmended } = await findFixes(builtIn, report, ask);
  check(fixes.length + unmended.length > 0, 'No mend was tried.');
  return (processorMs() - startMs) / 1000;
}
