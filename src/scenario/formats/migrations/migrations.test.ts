// @quick
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ParamValues } from '../../../kernel/shared/params';
import { released } from '../../../labs/released';
import { inputsOf } from '../../../labs/testing/runs';
import { nodeKinds } from '../../../nodes/index';
import { backoffUs } from '../../../patterns/retrying/index';
import { createLog, currentBranch } from '../../../run/shared/log';
import { builtIn } from '../../model/parts';
import type { Scenario } from '../../system/types';
import { smallMoment } from '../../testing/moments';
import { readScenario } from '../../written/read';
import { checkGuide, writeGuide } from '../guides/guide-file';
import { checkMoment, type Moment } from '../links/moment';
import { writeMoment } from '../links/write-moment';
import { markOf, migrateResult } from '../results/guide-result';
import { ENGINE_REVISION } from '../revision';
import { checkScenario } from '../scenarios/schema';
import { checkTalk, writeTalk } from '../talks/talk-file';
import { isRetired } from './retired-switches';
import { BACKOFFS_OF_LABS } from './run-steps';

function valueOf<T>(read: { ok: true; value: T } | { ok: false; problem: string }): T {
  return read.ok ? read.value : expect.fail(read.problem);
}

function systemOf(version: number, kind: string, params: object) {
  const nodes = [{ id: 'n', kind, at: [0, 0], params }];
  return { version, title: 'Stored', seed: 1, pace: 1, nodes, links: [] };
}

function paramsOf({ nodes }: Pick<Scenario, 'nodes'>): Partial<ParamValues> {
  return nodes[0].params ?? {};
}

/** Reads a run of an older engine revision. */
function readRun(parts: Partial<Moment>, inputs: string[] = [], scenario?: object): Moment {
  const log = createLog(inputsOf(inputs));
  const written = writeMoment({ ...smallMoment, engine: 3, knobs: {}, log, ...parts });
  return valueOf(checkMoment(scenario ? { ...written, lab: 'build', scenario } : written));
}

/** The value that the node of an own system has at a time. */
function settingAt({ scenario, knobs, log }: Moment, param: string, sec: number) {
  const target = `n.${param}`;
  const input = currentBranch(log).inputs.findLast((one) => one.target === target && one.atUs <= sec * 1e6);
  return input?.args[0] ?? (target in knobs ? knobs[target] : paramsOf(scenario ?? expect.fail())[param]);
}

describe('a scenario of version 1', () => {
  it('loses the retired switches, and no parameter of another kind with such a name', () => {
    const read = (kind: string) => paramsOf(valueOf(checkScenario(systemOf(1, kind, { salted: true }))));
    expect(read('shard-planner')).toEqual({});
    expect(read('hash-router')).toEqual({ salted: true });
  });

  it.each([
    [{ retryBaseMs: 50 }, 100],
    [{ retryBaseMs: 50, retryBackoff: 'fixed' }, 50],
    [{ retryBaseMs: 50, retryBackoff: 'decorrelatedJitter' }, 50],
    [{ retryBaseMs: 4000, retryBackoff: 'exponential' }, 5000],
    [{ retryCapMs: 150 }, 150],
    [{ retry: true }, undefined],
  ])('with %j has the base delay %s', (params, baseMs) => {
    expect(paramsOf(valueOf(checkScenario(systemOf(1, 'service', params)))).retryBaseMs).toBe(baseMs);
  });

  it('gets the defaults of today for what it leaves out', () => {
    expect(paramsOf(valueOf(checkScenario(systemOf(1, 'service', { workers: 2 }))))).toEqual({ workers: 2 });
  });

  it('is converted in a written file too, where one without a version only loses the switches', () => {
    const nodes = [
      { id: 'api', kind: 'service', params: { retry: true, retryBaseMs: 50 } },
      { id: 'cache', kind: 'cache', params: { warmsAll: false } },
    ];
    const read = (file: object) => valueOf(readScenario(builtIn, file)).nodes.map(({ params }) => params);
    expect(read({ version: 1, nodes })).toEqual([{ retry: true, retryBaseMs: 100 }, {}]);
    expect(read({ nodes })).toEqual([{ retry: true, retryBaseMs: 50 }, {}]);
    expect(readScenario(builtIn, { version: 2, nodes }).ok).toBe(false);
  });
});

describe('a run of the last release', () => {
  const lines = readFileSync(join(import.meta.dirname, '../../../labs/testing/released-names.txt'), 'utf8');
  const engine = Number(/^engine (\d+)$/m.exec(lines)?.[1]);

  it('keeps each default that it left out', () => {
    const defaults = [...lines.matchAll(/^parameter ([\w-]+)\.(\w+) = (.*)$/gm)];
    expect(defaults.length).toBeGreaterThan(1000);
    const stated = new Map(
      [...nodeKinds.keys()].map((kind) => {
        const { scenario } = readRun({ engine }, [], systemOf(2, kind, {}));
        return [kind, paramsOf(scenario ?? expect.fail())];
      }),
    );
    const changed = defaults
      .filter(([, kind, param]) => !isRetired(kind, param) && !/^(retryBase|base|backoff)Ms$/.test(param))
      .filter(([, kind, param, former]) => {
        const value = stated.get(kind)?.[param] ?? nodeKinds.get(kind)?.params[param].default;
        return String(value) !== former;
      });
    expect(changed.map(([line]) => line)).toEqual([]);
    const unknown = [...stated].flatMap(([kind, params]) =>
      Object.keys(params).filter((param) => !nodeKinds.get(kind)?.params[param]),
    );
    expect(unknown).toEqual([]);
  });
});

describe('a run of engine revision 2', () => {
  it('loses its hash, which nothing can repeat', () => {
    const hash = '0123456789abcdef';
    expect(readRun({ engine: 2, hash }).hash).toBeNull();
    expect(readRun({ engine: 3, hash }).hash).toBe(hash);
  });
});

describe('a run of engine revision 3', () => {
  it('loses the retired switches from its settings and inputs, and nothing else', () => {
    const knobs = { 'planner.salted': false, 'planner.keys': 9 };
    const run = readRun({ lab: 'sharding', knobs }, ['1s set planner.salted true', '2s crash s1']);
    expect(run.knobs).toEqual({ 'planner.keys': 9 });
    expect(currentBranch(run.log).inputs.map(({ action }) => action)).toEqual(['crash']);
    const other = { 'router.salted': true };
    expect(readRun({ lab: 'consistent-hashing', knobs: other }).knobs).toEqual(other);
  });

  it('keeps the delays of a queue', () => {
    const queue = systemOf(1, 'queue', { backoffMs: 250 });
    const run = readRun({ knobs: { 'n.backoffMs': 300 } }, ['1s set n.backoffMs 60000'], queue);
    expect(paramsOf(run.scenario ?? expect.fail()).backoffMs).toBe(500);
    expect(run.knobs).toEqual({ 'n.backoffMs': 600 });
    expect(currentBranch(run.log).inputs[0].args).toEqual([120_000]);
  });

  it('is converted once', () => {
    const run = readRun({ lab: 'retries', knobs: { 'clients.retryBaseMs': 250 } });
    expect([run.engine, run.knobs]).toEqual([ENGINE_REVISION, { 'clients.retryBaseMs': 500 }]);
    expect(valueOf(checkMoment(writeMoment(run)))).toEqual(run);
  });

  it('keeps every delay of its backoff, whatever it sets and when', async () => {
    const backoff = fc.constantFrom('immediate', 'fixed', 'exponential', 'fullJitter', 'decorrelatedJitter');
    const values = fc.record(
      { retryBackoff: backoff, retryBaseMs: fc.integer({ min: 1, max: 2400 }) },
      { requiredKeys: [] },
    );
    await fc.assert(
      fc.property(values, values, fc.array(values, { maxLength: 4 }), (params, set, changes) => {
        const knobs = Object.fromEntries(Object.entries(set).map(([param, value]) => [`n.${param}`, value]));
        const inputs = changes.flatMap((change, i) =>
          Object.entries(change).map(([param, value]) => `${i + 1}s set n.${param} ${value}`),
        );
        const run = readRun({ knobs }, inputs, systemOf(1, 'service', { ...params }));
        for (let sec = 0; sec <= changes.length; sec++) {
          const former = [params, set, ...changes.slice(0, sec)].reduce<Required<typeof set>>(
            (all, change) => ({ ...all, ...change }),
            { retryBackoff: 'fullJitter', retryBaseMs: 100 },
          );
          const baseMs = Number(settingAt(run, 'retryBaseMs', sec) ?? 200);
          expect(settingAt(run, 'retryBackoff', sec) ?? 'fullJitter').toBe(former.retryBackoff);
          const settings = { backoff: former.retryBackoff, capUs: 5e6 };
          // Release 1 doubled the unit once more than today's function does.
          const shift = ['exponential', 'fullJitter'].includes(settings.backoff) ? 1 : 0;
          for (const attempt of [1, 2, 5])
            expect(backoffUs({ ...settings, baseUs: 1000 * baseMs }, attempt, 0, () => 0.5)).toBe(
              backoffUs({ ...settings, baseUs: 1000 * former.retryBaseMs }, attempt + shift, 0, () => 0.5),
            );
        }
      }),
      { seed: 1, numRuns: 300 },
    );
  });

  it('of a lab is converted with the backoff that the lab had', async () => {
    const found = new Map<string, object>();
    for (const [path, load] of Object.entries(released)) {
      const stored = await load();
      if (stored.engine !== undefined) continue;
      for (const node of valueOf(checkScenario(stored.scenario)).nodes) {
        const params = paramsOf({ nodes: [node] });
        const backoff = params.retryBackoff ?? params.backoff ?? 'fullJitter';
        if (backoff !== 'fullJitter' || (params.retryBaseMs ?? params.baseMs ?? 200) !== 200)
          found.set(`${path.slice(2, path.indexOf('/released'))} ${node.group ?? node.id}`, params);
      }
    }
    expect([...found.keys()].sort()).toEqual([...BACKOFFS_OF_LABS.keys()].sort());
    for (const [name, params] of BACKOFFS_OF_LABS) expect(found.get(name)).toMatchObject(params);
  });

  it('is converted in a slide, and a slide without an engine revision only loses the switches', () => {
    const slide = {
      lab: 'retries',
      atSec: 3,
      caption: '',
      knobs: { 'clients.retryBaseMs': 250, 'cache.warmsAll': true },
      inputs: ['1s crash api', '2s set cache.warmsAll false'],
    };
    const talk = valueOf(
      checkTalk({ faultline: 'guide', version: 2, title: '', slides: [{ ...slide, engine: 3 }, slide] }),
    );
    expect(talk.slides).toEqual([
      { ...slide, engine: ENGINE_REVISION, knobs: { 'clients.retryBaseMs': 500 }, inputs: ['1s crash api'] },
      { ...slide, knobs: { 'clients.retryBaseMs': 250 }, inputs: ['1s crash api'] },
    ]);
    expect(valueOf(checkTalk(writeTalk(talk)))).toEqual(talk);
  });

  it('is converted in a guide and in its results, which still find that guide', () => {
    const goal = {
      says: 'Fix it',
      fromSec: 1,
      aims: [{ says: 'None', metric: 'errorsPerSec', stat: 'count' as const, atMost: 0 }],
    };
    const stops = [
      {
        run: { knobs: { 'clients.retryBaseMs': 250 }, inputs: ['1s set clients.retryBackoff fixed'] },
        atSec: 2,
        caption: 'One',
        task: { says: 'Wait longer', does: 'set updaters.baseMs 30' },
      },
      { atSec: 4, caption: 'Two', goal },
    ];
    const stored = { lab: 'retries', scenario: null, engine: 3, revision: 'ab', title: 'Old', stops };
    const guide = valueOf(checkGuide(writeGuide(stored)));
    expect(guide.stops[0]).toMatchObject({
      run: {
        knobs: { 'clients.retryBaseMs': 500 },
        inputs: ['1s set clients.retryBackoff fixed', '1s set clients.retryBaseMs 250'],
      },
      task: { does: 'set updaters.baseMs 60' },
    });
    const tries = { 1: { 'clients.retryBaseMs': 40 } };
    const current = { mark: markOf(guide), tries };
    expect(migrateResult({ mark: markOf(stored), tries }, guide)).toEqual({
      mark: current.mark,
      tries: { 1: { 'clients.retryBaseMs': 80 } },
    });
    expect(migrateResult(current, guide)).toBe(current);
  });
});
