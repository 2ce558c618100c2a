/** The example systems of `docs/systems/` run from general kinds alone. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { US_PER_S } from '../kernel/shared/time';
import { createLog } from '../run/shared/log';
import { Session } from '../run/session';
import { runViewOf } from '../run/metrics/view';
import { readFile } from '../scenario/formats/file';
import { builtIn } from '../scenario/model/parts';
import { problemsOf } from './testing/runs';

const FOLDER = join(import.meta.dirname, '../../docs/systems');
const files = readdirSync(FOLDER);

it('there are ten, and the manual names each', () => {
  const manual = readFileSync(join(FOLDER, '../reference/system-files.md'), 'utf8');
  expect(files.filter((name) => manual.includes(`(../systems/${name})`))).toHaveLength(10);
});

it.each(files)('%s answers its clients, with every part busy', (name) => {
  const read = readFile(name, readFileSync(join(FOLDER, name)));
  if (!read.ok || read.value.scenario === null) throw new Error(`${name} is no scenario.`);
  const { scenario } = read.value;
  const spec = { scenario, knobs: {}, seed: scenario.seed, invariants: [], log: createLog() };
  const session = new Session(builtIn, spec, { clockMs: () => 0, recorded: false });
  session.advance(30 * US_PER_S);
  const { count, rate } = runViewOf(session);
  expect(problemsOf(session)).toEqual([]);
  for (const { id } of scenario.nodes) {
    expect(rate(`${id}.requests.completed`, 20), id).toBeGreaterThan(1);
    // The robot is there to be refused.
    if (id !== 'robot' && !id.startsWith('gw'))
      expect(count(`${id}.requests.completed`) / count(`${id}.requests.arrived`), id).toBeGreaterThan(0.97);
  }
  expect(count('staleReads')).toBe(0);
  for (const { id } of scenario.nodes.filter(({ kind }) => kind === 'queue' || kind === 'broker'))
    expect(runViewOf(session).mean(`${id}.waiting`, 20), id).toBeLessThan(5);
});
