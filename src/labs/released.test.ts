// @quick
/**
 * Released names and the scenarios of saved moments must keep working. `RELEASE=1 npx vitest run
 * src/labs/released.test.ts` adds the names, scenarios and variants of this version to the data; run it for each
 * release. It replaces only the defaults.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadReleased } from '../run/shared/released-lab';
import { isRetired } from '../scenario/formats/migrations/retired-switches';
import { labRevision } from '../scenario/formats/revision';
import { OUTAGE_LAB } from '../scenario/system/types';
import { labEntries, loadLab, releasedRevision } from './index';
import { loadLesson } from './lessons';
import type { ReleasedLab } from './released';
import { outages } from './outages/index';
import { currentChartId, SIGNAL_CHART_IDS } from '../scenario/lab/signals';
import { namesOfLab, namesOfParts, releasedLab, releasedVariants } from './testing/released';

const releasing = process.env.RELEASE === '1';
const NAMES = join(import.meta.dirname, 'testing', 'released-names.txt');

const ids = [...labEntries.map(({ id }) => id), ...outages.map(({ id }) => OUTAGE_LAB + id)];
const labs = await Promise.all(ids.map(async (id) => ({ id, lab: (await loadLab(id)) ?? expect.fail(id) })));
const namesNow = [...namesOfParts(), ...labs.flatMap(({ id, lab }) => namesOfLab(id, lab))];

if (releasing) {
  const before = readFileSync(NAMES, 'utf8').trim().split('\n');
  const kept = before.filter((line) => !/^(parameter|engine) /.test(line));
  writeFileSync(NAMES, `${[...new Set([...kept, ...namesNow])].sort().join('\n')}\n`);
  for (const { id, lab } of labs) {
    const file = join(import.meta.dirname, id, 'released', `${labRevision(lab)}.json`);
    mkdirSync(dirname(file), { recursive: true });
    const stored = existsSync(file)
      ? (JSON.parse(readFileSync(file, 'utf8')) as ReleasedLab)
      : releasedLab(lab);
    const variants = releasedVariants(await loadLesson(id), stored.variants);
    writeFileSync(file, `${JSON.stringify({ ...stored, variants })}\n`);
  }
}

const released = readFileSync(NAMES, 'utf8').trim().split('\n');

describe('released names', () => {
  it('are all there still, but for the retired switches', () => {
    const withoutDefault = (line: string): string => line.replace(/ = .*/, '');
    const now = new Set(namesNow.map(withoutDefault));
    for (const { id, lab } of labs)
      for (const line of released.filter((one) => one.startsWith(`chart ${id}/`))) {
        const successor = currentChartId(line.slice(`chart ${id}/`.length), lab.charts);
        if ([...SIGNAL_CHART_IDS, ...lab.charts.map((chart) => chart.id)].includes(successor)) now.add(line);
      }
    expect(
      released
        .map(withoutDefault)
        .filter((line) => !now.has(line) && !/^(engine |value .* (from|to) -?[\d.e+]+$)/.test(line))
        .filter((line) => !isRetired(...(line.replace('parameter ', '').split('.') as [string, string]))),
    ).toEqual([]);
  });

  it('of numbers take at least what they took', () => {
    const bounds = new Map(
      namesNow.map((line) => [line.replace(/ \S+$/, ''), Number(line.split(' ').at(-1))]),
    );
    const narrower = released.filter((line) => {
      const [, bound = '', side, was] = /^(value \S+ (from|to)) (-?[\d.e+]+)$/.exec(line) ?? [];
      const is = bounds.get(bound) ?? NaN;
      return bound !== '' && !(side === 'from' ? is <= Number(was) : is >= Number(was));
    });
    expect(narrower).toEqual([]);
  });
});

describe('a released scenario', () => {
  it('is stored for every released lab and outage', () => {
    const releasedIds = released.flatMap((line) => /^lab (.*)/.exec(line)?.[1] ?? []);
    expect(releasedIds).toContain('outages/slack-2022');
    expect(releasedIds.filter((id) => !existsSync(join(import.meta.dirname, id, 'released')))).toEqual([]);
  });

  it.each(labs)(
    'of $id is there for its revision of today, and can be told from today’s',
    async ({ id, lab }) => {
      const revision = labRevision(lab);
      const found = await loadReleased(id, lab, revision);
      // A lab that has changed since the last release has no released scenario yet.
      if (found === null) return;
      expect(releasedRevision(found.scenario)).toBe(revision);
      expect(releasedRevision(lab.scenario)).toBeNull();
      // The released scenario lacks parameters that were added later.
      expect(releasedLab(lab)).toMatchObject({ scenario: found.scenario, invariants: found.invariants });
    },
  );

  it('has the values with which it ran, also in its variants', async () => {
    const { lab } = labs.find(({ id }) => id === 'retries') ?? expect.fail();
    const { scenario, variants } = (await loadReleased('retries', lab, 'e1005562')) ?? expect.fail();
    expect(scenario.nodes[0].params).toMatchObject({
      retryBaseMs: 200,
      skipsDead: false,
      triesOthers: false,
    });
    const exponential = variants?.list.find(({ id }) => id === 'exponential-backoff');
    expect(exponential?.knobs).toEqual({ 'clients.retryBackoff': 'exponential', 'clients.retryBaseMs': 500 });
  });

  it('takes places and titles from the lab of today, and is nothing for an unknown revision', async () => {
    const [{ id, lab }] = labs.filter((one) => released.includes(`lab ${one.id}`));
    const moved = lab.scenario.nodes.map((node) => ({ ...node, at: [1, 2] as const }));
    const today = { ...lab, scenario: { ...lab.scenario, title: 'Another title', nodes: moved } };
    const [file] = readdirSync(join(import.meta.dirname, id, 'released'));
    const found = await loadReleased(id, today, basename(file, '.json'));
    expect(found?.scenario.title).toBe('Another title');
    expect(found?.scenario.nodes.every(({ at }) => at[0] === 1 && at[1] === 2)).toBe(true);
    expect(await loadReleased(id, lab, '00000000')).toBeNull();
  });
});
