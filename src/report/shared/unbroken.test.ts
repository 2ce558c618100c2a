/** A report names every component that it did not break. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { drawings } from '../../builder/testing/random';
import { part, systemOf } from '../../labs/testing/own-system';
import { cardsOf } from '../../scenario/cards/cards';
import { builtIn } from '../../scenario/model/parts';
import type { Report } from './findings';
import { reportMarkdown } from './markdown/report-markdown';
import { ownReplaySource } from './replay';
import { makeReport } from './report';
import { reportText } from './report-text';
import { inThreadRunner, planOf, resultOf } from '../testing/breaking';
import { listUnbroken } from './unbroken';

it('gives each reason, in the text and the Markdown, and omits none while it is incomplete', async () => {
  const scenario = systemOf(
    part('users', 'traffic-source', { to: 'lb', ratePerSec: 5 }),
    { ...part('lb', 'balancer', { servers: 'api' }), managed: true },
    part('api', 'service', { data: 'db' }),
    part('db', 'database', {}),
    { ...part('spare', 'service', {}), present: false },
  );
  const plan = planOf(scenario);
  const partial: Report[] = [];
  const options = { budgetEvents: 20_000, onFindings: (soFar: Report): number => partial.push(soFar) };
  const report = resultOf(await makeReport(plan, inThreadRunner(plan), options));
  const replay = { source: ownReplaySource(scenario), address: null, command: null };
  for (const text of [reportText(report), await reportMarkdown(builtIn, { scenario, report, replay })])
    expect(text).toMatch(/Not tested:\W+lb \(managed.*; spare \(not running.*; users \(the source/);
  expect(partial[0].unbroken.filter(({ reason }) => reason === 'untried')).toHaveLength(1);
  for (const { failures, unbroken } of [...partial, report]) {
    const names = [...new Set(failures.map((one) => one.part)), ...unbroken.map((one) => one.part)];
    expect(names.sort()).toEqual(['api', 'db', 'lb', 'spare', 'users']);
  }
}, 60_000);

it('neither breaks nor names a node that only another variant uses', async () => {
  const scenario = systemOf(
    part('users', 'traffic-source', { to: 'api', ratePerSec: 5 }),
    part('api', 'service', {}),
    part('other', 'service', {}),
  );
  const plan = { ...planOf(scenario), unused: ['other'] };
  const report = resultOf(await makeReport(plan, inThreadRunner(plan), { budgetEvents: 20_000 }));
  const named = [...report.failures, ...report.unbroken].map((one) => one.part);
  expect(new Set(named)).toEqual(new Set(['api', 'users']));
}, 60_000);

it('names all components of a random drawing before the first fault', async () => {
  for (const scenario of await fc.sample(drawings, { numRuns: isLong ? 200 : 10, seed: 1 })) {
    const survey = await inThreadRunner(planOf(scenario))({
      does: 'survey',
      fromUs: 0,
      toUs: 1000,
      scale: 1,
    });
    const named = listUnbroken(survey, []).map((one) => one.part);
    expect(named.sort()).toEqual(
      cardsOf(scenario)
        .map(({ name }) => name)
        .sort(),
    );
  }
}, 60_000);
