import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { runSystem } from '../labs/testing/own-system';
import { builtIn as kinds } from '../scenario/model/parts';
import { checkScenario } from '../scenario/formats/scenarios/schema';
import { emptyScenario, type Scenario } from '../scenario/system/types';
import { add } from './add';
import { cardsOf } from '../scenario/cards/cards';
import { check } from './check';
import { connect, disconnect } from './connect';
import { copy, paste } from './copying';
import { remove, rename } from './edits';
import { joined } from './joining';
import { callFacts, setCall, setCarried } from './link-settings';
import { drawnLinks } from './links';
import { setCount, setZones } from './members';
import type { Edit } from './settle';
import { finished, OFFERED, pick } from './testing/random';

const numRuns = isLong ? 1500 : 120;
const NAMES = ['api', 'api1', 'api2', 'db-witness', 'east', 's3', 'db', 'x'.repeat(30)];

const number = fc.noBias(fc.nat(9999));
const steps = (maxLength: number) =>
  fc.array(fc.tuple(number, number, number), { minLength: 1, maxLength, size: 'max' });

function editOf(scenario: Scenario, [what, a, b]: number[]): Edit | undefined {
  const [names, links] = [cardsOf(scenario).map(({ name }) => name), drawnLinks(kinds, scenario)];
  if (names.length < 2 || what % 4 === 0) return add(kinds, scenario, pick(OFFERED, a).id);
  const [name, link] = [pick(names, a), links.at(a % links.length)];
  if (what % 4 < 3) return connect(kinds, scenario, name, null, pick(names, b));
  const edits = [
    () => setCount(kinds, scenario, name, 1 + (b % 4)),
    () => rename(kinds, scenario, name, pick(NAMES, b)),
    () => remove(kinds, scenario, [name]),
    () => paste(kinds, scenario, copy(scenario, [name, pick(names, b)])),
    () => setZones(scenario, name, ['east', 'west'].slice(b % 3)),
    () => link && disconnect(kinds, scenario, link),
    () =>
      link && callFacts(kinds, scenario, link)
        ? setCall(kinds, scenario, link, { attempts: 2, sideBySide: true })
        : undefined,
    () =>
      link && callFacts(kinds, scenario, link)?.carries
        ? setCarried(kinds, scenario, link, pick(['all', 'reads', 'writes'], b))
        : undefined,
    () => check(kinds, scenario).fixes.at(-1)?.edit,
  ];
  return pick(edits, what)();
}

function drawn(all: number[][], begun = emptyScenario()): Scenario {
  return all.reduce((scenario, step) => {
    const edit = editOf(scenario, step);
    return edit?.ok ? edit.value : scenario;
  }, begun);
}

it('random drawings can be saved and run, and somebody is answered in each that lacks nothing', async () => {
  let ready = 0;
  const holds = (all: number[][]): void => {
    const [raw, whole] = [drawn(all), finished(drawn(all))];
    for (const one of [raw, whole])
      expect(checkScenario(JSON.parse(JSON.stringify(one)))).toEqual({ ok: true, value: one });
    expect(runSystem(raw, 0.5).untilSec).toBe(0.5);
    const run = runSystem(whole, 2);
    expect(run.untilSec).toBe(2);
    if (check(kinds, whole).about !== 'ready') return;
    ready++;
    expect(run.count('requests.completed')).toBeGreaterThan(0);
  };
  await fc.assert(fc.property(steps(30), holds), { numRuns });
  expect(ready).toBeGreaterThan(numRuns / 2);
}, 600_000);

it('edits that join a run leave its past as it was', async () => {
  let joins = 0;
  const holds = (first: number[][], later: number[][]): void => {
    const before = finished(drawn(first));
    const result = joined(kinds, { running: before, before, after: drawn(later, before) });
    if (!result.ok || result.value.acts.length === 0) return;
    joins++;
    const { session } = runSystem(result.value.scenario, 0);
    session.sim.setInputs(
      result.value.acts.map((act, i) => ({
        ...act,
        id: `i${i}`,
        atUs: 1_100_000,
        untilUs: null,
        muted: false,
      })),
    );
    session.sim.advance(1_000_000);
    expect(session.sim.hashHex()).toBe(runSystem(before, 1).session.sim.hashHex());
    session.sim.advance(2_000_000);
  };
  await fc.assert(fc.property(steps(16), steps(6), holds), { numRuns });
  expect(joins).toBeGreaterThan(numRuns / 5);
}, 600_000);
