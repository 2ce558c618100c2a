// @slow
/** What a report says of guesses is what whole reports on the changed systems say. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isLong } from '../../../kernel/testing/effort';
import { throughMermaid } from '../../../builder/testing/draw';
import { drawings, sketch } from '../../../builder/testing/random';
import { part, systemOf } from '../../../labs/testing/own-system';
import { withGuesses } from '../../../scenario/system/guessed';
import type { Scenario } from '../../../scenario/system/types';
import { buildScenario, planOf, resultOf } from '../../testing/breaking';
import { guessworkOf, contradictedClaims } from '../../testing/guessing';
import type { GuessOptions } from './guesswork';
import { guessesText } from './words';

const timeout = 1_800_000;
const ALL = { budgetEvents: 60_000, mostEvents: Infinity };

function guessing(scenario: Scenario, marks: Partial<Record<string, string>>): Scenario {
  const nodes = scenario.nodes.map((node) => withGuesses(node, marks[node.group ?? node.id]?.split(' ')));
  return { ...scenario, nodes };
}

async function checked(scenario: Scenario, options: GuessOptions) {
  const found = await guessworkOf(planOf(scenario), options);
  const work = resultOf(found.work ?? 'There are no guesses.');
  expect(await contradictedClaims(scenario, found.report, work, options)).toEqual([]);
  return work;
}

describe('one server with 4 workers and 100 ms', { timeout }, () => {
  const lone = systemOf(
    part('clients', 'traffic-source', { to: 'api', ratePerSec: 24 }),
    part('api', 'service', { workers: 4, serviceTimeMs: 100, serviceShape: 'constant', queueCapacity: 20 }),
  );
  const marked = guessing(lone, { api: 'queueCapacity serviceTimeMs serviceShape failureRatio' });

  it('tips over at workers ÷ time, so its time is what to measure', async () => {
    // With the default limit, waiting harms requests before all workers are busy.
    const work = await checked(marked, { ...ALL, limitMs: 2000 });
    expect(work.says).toEqual([
      'api stays the weakest component when the service time of api or the queue size of api is halved or doubled.',
      'With the service time of api doubled, the system is near or over capacity without any failure.',
      'The capacity depends most on the service time of api.',
    ]);
    expect(work.measureFirst).toEqual(['api.serviceTimeMs']);
    for (const is of [work.tried[0].halved, work.tried[0].doubled])
      expect(Math.abs((is?.tipsPerSec ?? 0) / (4000 / (is?.value ?? 0)) - 1)).toBeLessThan(0.2);
    expect(work.fixed.map(({ target }) => target)).toEqual(['api.serviceShape', 'api.failureRatio']);
  });

  it('names both of two guesses that tie', async () => {
    const { work } = await guessworkOf(planOf(guessing(lone, { api: 'workers serviceTimeMs' })), ALL);
    expect(work?.says.at(-1)).toMatch(/depends most on the (workers|service time) of api and the \w/);
  });

  it('claims nothing of a guess that the bound leaves out, with any number of threads', async () => {
    const options = { ...ALL, mostEvents: 1 };
    const { work } = await guessworkOf(planOf(marked), options);
    expect((await guessworkOf(planOf(marked), options, 3)).work).toEqual(work);
    expect(work && guessesText(work)).toMatch(
      /with the service time of api halved or doubled; 1 was not tried\..*depends on the.*Not tried: the queue size of api\./s,
    );
  });

  it('has the same report without its marks, and a knob ends a guess', async () => {
    const turned = planOf(guessing(lone, { api: 'workers' }), { knobs: { 'api.workers': 4 } });
    const plain = await guessworkOf(planOf(lone), ALL);
    expect(plain.work).toBeUndefined();
    expect(await guessworkOf(turned, ALL)).toEqual(plain);
  });
});

describe('a guess that changes the finding is named', { timeout }, () => {
  it('a count that decides whether there is a spare', async () => {
    const shop = buildScenario('clients service*2 database clients>api api>db', { 'clients.ratePerSec': 15 });
    const work = await checked(guessing(shop, { api: 'count' }), { ...ALL, limitMs: 500 });
    expect(work.says).toContain(
      'With the number of servers of api halved, the weakest components are db and api.',
    );
  });

  it('a time with which workers fall behind', async () => {
    const mails = buildScenario('clients service queue worker clients>api api>jobs jobs>worker', {
      'clients.ratePerSec': 12,
      'clients.writeRatio': 1,
      'worker.serviceTimeMs': 500,
    });
    const work = await checked(guessing(mails, { worker: 'serviceTimeMs' }), ALL);
    expect(work.says).toContain('With the service time of worker doubled, the weakest component is worker.');
  });
});

const randoms = isLong ? await fc.sample(drawings, { numRuns: 3, seed: 1 }) : [];
for (const [nth, drawing] of randoms.entries())
  it(`whole reports agree on the import of drawing ${nth}: ${sketch(drawing)}`, { timeout }, async () => {
    expect((await checked(throughMermaid(drawing), {})).tried).not.toEqual([]);
  });
