// @slow
/** The laws of imports, on random flowcharts and random drawings. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isLong } from '../../kernel/testing/effort';
import { runSystem } from '../../labs/testing/own-system';
import { builtIn as kinds } from '../../scenario/model/parts';
import type { Scenario } from '../../scenario/system/types';
import { cardsOf, isManaged } from '../../scenario/cards/cards';
import { drawnLinks, keyOf } from '../links';
import { drawings } from '../testing/random';
import { arrowKey } from './choices';
import { fromMermaid, type Imported } from './from-mermaid';
import { toMermaid } from './to-mermaid';

const RUNS = { seed: 1, numRuns: isLong ? 2000 : 30 };
const LONG_MS = 3_600_000;

const LABELS =
  'Users,Mobile app,Cron,Load balancer,API gateway,CDN,Rate limiter,Web 1,Web 2,API x3,Orders service,Billing,Acme,Stripe,Mail worker,Redis,Cache,Postgres primary,Read replica,Orders DB,Shard 1,Shard 2,Cassandra x2,S3,Elasticsearch,Queue,Kafka,Autoscaler,Grafana,React frontend,Route 53,PgBouncer,RabbitMQ,Storage'.split(
    ',',
  );
const box = fc.noBias(fc.nat(LABELS.length - 1));
const line = fc.constantFrom('-->', '-->', '-->', '-.->', '-->|reads|');

interface Line {
  from: string;
  to: string;
  text: string;
}

/** Most arrows begin at a box that is there already, as in a drawing of one system. */
const flowcharts = fc
  .array(fc.tuple(box, line, box), { minLength: 2, maxLength: 16, size: 'max' })
  .map((arrows) => {
    const there = [0, 9];
    const lines = [[0, '-->', 9] as const, ...arrows].map(([tail, arrow, to], i): Line => {
      const from = i === 0 || tail % 6 === 5 ? tail : there[tail % there.length];
      there.push(to);
      return {
        from: `n${from}`,
        to: `n${to}`,
        text: `n${from}[${LABELS[from]}] ${arrow} n${to}[${LABELS[to]}]`,
      };
    });
    return lines;
  });

function read(text: string): Imported {
  const imported = fromMermaid(kinds, text);
  if (!imported.ok) throw new Error(imported.problem);
  return imported.value;
}

const readLines = (lines: readonly Line[]): Imported =>
  read(`graph LR\n${lines.map(({ text }) => text).join('\n')}`);

it(
  'an import starts healthy: 99 % are answered in full, and no backlog grows',
  async () => {
    const law = fc.property(flowcharts, (lines) => {
      const { scenario } = readLines(lines);
      const run = runSystem(scenario, 12);
      const [good, bad] = [run.count('requests.completed'), run.count('errorsPerSec')];
      expect((good - run.count('requests.degraded')) / (good + bad)).toBeGreaterThanOrEqual(0.99);
      for (const { id, kind } of scenario.nodes) {
        const backlog = { queue: 'waiting', broker: 'waiting', service: 'queueLength' }[kind];
        if (backlog) expect(run.mean(`${id}.${backlog}`, 8, 12), id).toBeLessThan(5);
      }
    });
    await fc.assert(law, RUNS);
  },
  LONG_MS,
);

it(
  'each box has a row, and each arrow is a link or has a row',
  async () => {
    const law = fc.property(flowcharts, (lines) => {
      const { scenario, rows } = readLines(lines);
      const rowAt = new Map(rows.map((row) => [row.key, row]));
      const links = drawnLinks(kinds, scenario);
      const added = rows.filter(({ yours }) => yours.endsWith('(added)')).map(({ card }) => card);
      expect(new Set(rows.flatMap(({ card }) => card ?? []))).toEqual(
        new Set(cardsOf(scenario).map(({ name }) => name)),
      );
      expect(rows).toEqual(rows.toSorted((a, b) => Number(b.isDoubtful) - Number(a.isDoubtful)));
      for (const one of lines) {
        const [tail, head] = [rowAt.get(one.from), rowAt.get(one.to)];
        for (const row of [tail, head]) expect(row?.because).toMatch(/\.$/);
        const isLink = links.some(
          ({ from, to }) => to === head?.card && [tail?.card, ...added].includes(from),
        );
        expect(isLink || rowAt.has(arrowKey(one)), one.text).toBe(true);
      }
    });
    await fc.assert(law, RUNS);
  },
  LONG_MS,
);

it(
  'the order of the lines does not change what a box becomes',
  async () => {
    const boxesOf = (lines: readonly Line[]): string[] =>
      readLines(lines)
        .rows.filter(({ key }) => /^n\d+$/.test(key))
        .map(({ key, is }) => `${key} ${is}`)
        .sort();
    const law = fc.property(flowcharts, (lines) => {
      expect(boxesOf(lines.toReversed())).toEqual(boxesOf(lines));
    });
    await fc.assert(law, RUNS);
  },
  LONG_MS,
);

it(
  'the ids of the boxes change nothing',
  async () => {
    const tableOf = (lines: readonly Line[]) =>
      readLines(lines).rows.map(({ yours, becomes, count, because }) => [yours, becomes, count, because]);
    const law = fc.property(flowcharts, (lines) => {
      // Every third arrow gets one against it, and the new ids sort the other way round.
      const back = lines
        .filter((_, i) => i % 3 === 1)
        .map(({ from, to }) => ({ from, to, text: `${to} --> ${from}` }));
      const all = [...lines, ...back];
      const renamed = all.map((one) => ({
        ...one,
        text: one.text.replace(/\bn(\d+)/g, (_, n: string) => `n${999 - Number(n)}`),
      }));
      expect(tableOf(renamed)).toEqual(tableOf(all));
    });
    await fc.assert(law, RUNS);
  },
  LONG_MS,
);

it(
  'export and import give the same parts and links',
  async () => {
    const shapeOf = (scenario: Scenario) => ({
      parts: cardsOf(scenario).map(({ name, part, count }) => [name, part?.id, count]),
      managed: cardsOf(scenario).map(isManaged),
      links: drawnLinks(kinds, scenario).map(keyOf).sort(),
    });
    const imports = flowcharts.map((lines) => readLines(lines).scenario);
    const law = fc.property(fc.oneof(drawings, imports), (scenario) => {
      expect(shapeOf(read(toMermaid(kinds, scenario)).scenario)).toEqual(shapeOf(scenario));
    });
    await fc.assert(law, RUNS);
  },
  LONG_MS,
);
