// @slow
/**
 * A setting does something, or a warning says why not. The settings come from the specs, so new ones are tried too.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isLong } from '../kernel/testing/effort';
import { conditionsOf, type ParamValue } from '../kernel/shared/params';
import { runSystem } from '../labs/testing/own-system';
import { inputsOf } from '../labs/testing/runs';
import { buildModel } from '../scenario/model/build';
import { lacksOf } from '../scenario/model/warnings/lacks';
import { builtIn as kinds } from '../scenario/model/parts';
import type { Scenario, ScenarioNode } from '../scenario/system/types';
import { cardOf, cardsOf, groupOf, nodesCalled } from '../scenario/cards/cards';
import { setParam } from './edits';
import { remembered, specOf, valuesOf } from './kinds';
import { drawnLinks, reached } from './links';
import { PALETTE } from '../scenario/cards/palette';
import type { Edit } from './settle';
import { draw, SHOP, spreadStore } from './testing/draw';
import { differs, ordealsOf } from './testing/ordeals';
import { drawings, pick } from './testing/random';

const numRuns = isLong ? 1000 : 100;
/** A setting must matter in one of so many drawings, or in the first with larger sizes. */
const TRIES = 6;

/** A parameter of a node or group in a drawing. */
interface Setting {
  scenario: Scenario;
  name: string;
  param: string;
}

const nodeOf = ({ scenario, name }: Omit<Setting, 'param'>): ScenarioNode => nodesCalled(scenario, name)[0];
const specsOf = (setting: Setting) => specOf(kinds, nodeOf(setting)).params;
const valueOf = (setting: Setting): ParamValue => valuesOf(kinds, nodeOf(setting))[setting.param];
const warningsOf = remembered((_kinds, scenario: Scenario) => lacksOf(buildModel(kinds, scenario)));

const editsOf = remembered<Scenario, Map<string, Edit>>(() => new Map());

function withValues({ scenario, name, param }: Setting, values: readonly ParamValue[]): Scenario[] {
  return values.flatMap((value) => {
    const [known, key] = [editsOf(kinds, scenario), [name, param, value].join()];
    const edit = known.get(key) ?? setParam(kinds, scenario, name, param, value);
    known.set(key, edit);
    return edit.ok ? edit.value : [];
  });
}

function otherValues(setting: Setting): ParamValue[] {
  const [spec, value] = [specsOf(setting)[setting.param], valueOf(setting)];
  if (spec.type === 'switch') return [!value];
  if (spec.type === 'choice') return spec.options.map((option) => option.value);
  if (spec.type === 'name') return ['other'];
  if (spec.type === 'ref')
    return [
      ...(spec.isOwnGroup ? [] : ['']),
      ...[
        ...cardsOf(setting.scenario).map(({ name }) => name),
        ...(cardOf(setting.scenario, setting.name)?.nodes.map(groupOf) ?? []),
      ].filter((name) => name !== setting.name),
    ];
  const least = spec.atLeast ? Number(valueOf({ ...setting, param: spec.atLeast.param })) : spec.min;
  const far =
    Number(value) > 0 ? [least, Number(value) / 50, Number(value) * 10, Number(value) / 5] : [2, 1000];
  return far.map((one) => Math.max(least, Math.min(spec.max, spec.integer ? Math.ceil(one) : one)));
}

/** The drawing with other values of the setting. */
const variants = (setting: Setting): Scenario[] =>
  withValues(
    setting,
    [...new Set(otherValues(setting))].filter((value) => value !== valueOf(setting)),
  );

/** Switches on what the spec names as the conditions of a setting. */
function switchedOn(setting: Setting): Setting {
  return conditionsOf(specsOf(setting)[setting.param]).reduce((one, { param, is }) => {
    const above = switchedOn({ ...one, param });
    const scenario = is.includes(valueOf(above)) ? undefined : withValues(above, is).at(0);
    return { ...one, scenario: scenario ?? above.scenario };
  }, setting);
}

/** What is said about a setting, or about a switch above it. */
function warningOn(setting: Setting): string | undefined {
  const { scenario, name, param } = setting;
  return (
    warningsOf(kinds, scenario).find(
      (says) =>
        says.split(' while ')[0].includes(`${name}.${param} `) ||
        says.startsWith(`${name} cannot work`) ||
        says.startsWith(`The ${param} of ${name} `),
    ) ??
    conditionsOf(specsOf(setting)[param])
      .map((above) => warningOn({ ...setting, param: above.param }))
      .find(Boolean)
  );
}

const unwarned = (setting: Setting): Scenario[] =>
  variants(setting).filter((scenario) => !warningOn({ ...setting, scenario }));

/** Does as a user would: changes the other setting that a warning names, so that the warning goes. */
function heeded(setting: Setting): Setting[] {
  if (unwarned(setting).length > 0) return [setting];
  const says =
    variants(setting)
      .map((scenario) => warningOn({ ...setting, scenario }))
      .at(0) ?? '';
  return [...says.matchAll(/([\w-]+)\.(\w+)/g)]
    .filter(([, , param]) => param !== setting.param)
    .flatMap(([, name, param]) => variants({ ...setting, name, param }))
    .map((scenario) => ({ ...setting, scenario }))
    .filter((one) => unwarned(one).some((scenario) => warningsOf(kinds, scenario).length === 0));
}

/** The part with its sizes and times divided, so that a cache fills and its entries expire. No switch is turned. */
function divided(setting: Setting, times: number): Setting {
  return Object.entries(specsOf(setting)).reduce((one, [param, spec]) => {
    const value = Number(valueOf({ ...one, param }));
    if (spec.type !== 'number' || value < 100 || /timeout/i.test(param)) return one;
    const scenario = withValues({ ...one, param }, [Math.max(spec.min, Math.ceil(value / times))]).at(0);
    return scenario && warningsOf(kinds, scenario).length === 0 ? { ...one, scenario } : one;
  }, setting);
}

/** The nodes of the cards that requests reach, and of those that look after them. */
function busyNodes(scenario: Scenario): ScenarioNode[] {
  const links = drawnLinks(kinds, scenario);
  const scalers = links.filter(({ type }) => type === 'members').map(({ from }) => from);
  return [...reached(links, ['clients']), ...scalers].flatMap((name) => cardOf(scenario, name)?.nodes ?? []);
}

const sample = (await fc.sample(drawings, { numRuns: 100, seed: 1 }))
  // Chance seldom puts a group behind a cache.
  .concat(draw('clients cache key-value clients>cache cache>store'))
  .filter((scenario) => warningsOf(kinds, scenario).length === 0)
  .sort((a, b) => a.nodes.length - b.nodes.length);

/** The smallest drawings with a kind. More can matter where it has or calls a group, and no cache takes its requests. */
function placesOf(kind: string): Omit<Setting, 'param'>[] {
  const places = sample.flatMap((scenario) => {
    const node = busyNodes(scenario).find((one) => one.kind === kind);
    const card = node && cardOf(scenario, node.id);
    if (!card) return [];
    const called = drawnLinks(kinds, scenario).find(({ from }) => from === card.name)?.to;
    const isRich = called ? nodesCalled(scenario, called).length > 1 : card.count > 2 && kind !== 'service';
    const isShielded = cardsOf(scenario).some((one) => one !== card && one.front.kind.startsWith('cache'));
    return { scenario, name: groupOf(node), rank: 2 * Number(isShielded) - Number(isRich) };
  });
  return places.sort((a, b) => a.rank - b.rank);
}

/** Another value of the setting changes the run in one of the ordeals with these indices. */
function matters(setting: Setting, from = 0, to = Infinity): boolean {
  const { scenario, name } = setting;
  const others = unwarned(setting).slice(0, 3);
  return ordealsOf(scenario, name)
    .slice(from, to)
    .some((ordeal) => others.some((other) => differs([scenario, ordeal], [other, ordeal])));
}

/** The action changes a figure, early or late in an ordeal, once the settings offer it. */
function works(place: Omit<Setting, 'param'>, action: string): boolean {
  const { id, kind } = nodeOf(place);
  const { params = {}, actions = {} } = kinds.kind(kind) ?? {};
  const offers = (scenario: Scenario): boolean =>
    actions[action].offered?.(valuesOf(kinds, nodeOf({ ...place, scenario }))) ?? true;
  const inputs = [0.5, 2, 11].map((sec) => `${sec}s do ${id} ${action}`);
  if (lacksOf(buildModel(kinds, place.scenario), inputsOf(inputs)).length > 0) return false;
  const others = Object.entries(params)
    .filter(([, { type, when }]) => (offers(place.scenario) ? type === 'switch' && !when : type === 'ref'))
    .flatMap(([param]) => variants({ ...place, param }));
  const ordeals = ordealsOf(place.scenario, id);
  const trials = [
    ...[place.scenario, ...others].map((scenario) => [scenario, ordeals[0]] as const),
    ...ordeals.slice(1).map((ordeal) => [place.scenario, ordeal] as const),
  ];
  return trials.some(
    ([scenario, ordeal]) =>
      offers(scenario) && differs([scenario, ordeal], [scenario, [...ordeal, ...inputs]], ['figures']),
  );
}

/** The action is refused with a reason, also after some time of writes. */
function isRefused(place: Omit<Setting, 'param'>, action: string): boolean {
  const { sim } = runSystem(place.scenario, 1.5, ['0s set clients.writeRatio 0.5']).session;
  const node = sim.node(nodeOf(place).id);
  return Boolean(sim.kindOf(node).actions?.[action].refuse?.(node.state, node.params));
}

/**
 * The drawings in which to try a setting, with smaller or larger sizes in some. `warned` stands for one in which no
 * other setting ends the warning: it asks for a part that the drawing does not have.
 */
function* triesOf(
  places: ReturnType<typeof placesOf>,
  param: string,
): Generator<Setting | 'warned', undefined> {
  const tried: Setting[] = [];
  for (const place of places) {
    const on = switchedOn({ ...place, param });
    const free = heeded(on);
    if (free.length === 0 && variants(on).length > 0) yield 'warned';
    if (free.length === 0) continue;
    const setting = pick(free, tried.length);
    yield tried.length % 2 === 0 ? divided(setting, 30) : setting;
    if (tried.push(setting) === TRIES) break;
  }
  if (tried.length > 0) yield divided(tried[0], 1 / 30);
}

/** Most settings matter in the first drawing. Most others only need another drawing, and show that in its first ordeals. */
function mattersOrWarns(places: ReturnType<typeof placesOf>, param: string): boolean {
  const tries = triesOf(places, param);
  const first = tries.next().value;
  if (first === 'warned' || (first && matters(first))) return true;
  const rest = [...tries];
  const settings = rest.filter((one) => one !== 'warned');
  return (
    rest.includes('warned') ||
    settings.some((one) => matters(one, 0, 2)) ||
    settings.some((one) => matters(one, 2))
  );
}

describe.each([...new Set(PALETTE.map(({ kind }) => kind))])('a %s', { timeout: 600_000 }, (kind) => {
  const { params = {}, actions = {} } = kinds.kind(kind) ?? {};
  const places = placesOf(kind).slice(0, 2 * TRIES);

  // CI takes the settings that a card offers first.
  const main = PALETTE.filter((part) => part.kind === kind).flatMap((part) => part.main);

  it.each(Object.keys(params).filter((param) => isLong || main.includes(param)))(
    'changes a run with %s, or says why not',
    (param) => {
      expect(places.length).toBeGreaterThan(0);
      // Placement matters only for a store with several nodes in a zone.
      const own = param === 'zoneAware' ? [{ scenario: spreadStore(6), name: 'store', rank: 0 }] : places;
      expect(mattersOrWarns(own, param), 'it does nothing, and no warning says so').toBe(true);
    },
  );

  it.each(isLong ? Object.keys(actions) : [])('changes a run with the action %s, or refuses it', (action) => {
    expect(placesOf(kind).some((place) => isRefused(place, action) || works(place, action))).toBe(true);
  });
});

it('a setting that is said to have no effect changes no figure', async () => {
  let tried = 0;
  const holds = (drawn: Scenario, which: number, first: number, ordeal: number): void => {
    const node = pick(busyNodes(drawn), which);
    const params = Object.keys(specOf(kinds, node).params);
    for (const i of params.keys()) {
      const setting = switchedOn({ scenario: drawn, name: groupOf(node), param: pick(params, first + i) });
      const { scenario, name, param } = setting;
      if (specsOf(setting)[param].type === 'ref') continue;
      const [other = scenario] = variants(setting);
      const says = warningsOf(kinds, other).find((one) =>
        new RegExp(`^${name}.${param} has no effect(?! on)`).test(one),
      );
      if (!says) continue;
      tried++;
      const [seconds, ...inputs] = pick(ordealsOf(scenario, name), ordeal);
      const one = [Math.min(seconds, 4), ...inputs] as const;
      expect(differs([scenario, one], [other, one], ['figures']), says).toBe(false);
      return;
    }
  };
  const number = fc.noBias(fc.nat(9999));
  await fc.assert(fc.property(drawings, number, number, number, holds), { numRuns, seed: 1 });
  expect(tried).toBeGreaterThan(numRuns / 2);
}, 3_600_000);

it.each([
  [
    'news',
    'buffer',
    5,
    'news.buffer has no effect: worker always has a durable subscription to all messages. Only the kind subscriber can choose.',
  ],
  [
    'api',
    'sheds',
    true,
    'api.sheds has no effect while all requests have one priority. Add clients with another one than clients.priority.',
  ],
  ['api', 'hangMs', 5, 'api.hangMs has no effect while api.hangRatio is 0.'],
])('the warning on %s.%s names both sides', (name, param, value, says) => {
  const scenario = draw('clients service topic worker clients>api api>news news>worker');
  expect(withValues({ scenario, name, param }, [value]).flatMap((one) => warningsOf(kinds, one))).toEqual([
    says,
  ]);
});

it('warns of a drain that no balancer hears', () => {
  const said = (steps: string): string[] =>
    lacksOf(buildModel(kinds, draw(steps)), inputsOf(['5s do api1 drain']));
  expect(said('clients service*2 clients>api')).toEqual([
    'Draining api1 has no effect on clients. It needs a balancer with health checks.',
  ]);
  expect(said(SHOP)).toEqual([]);
});

it('a worker fails at a poisoned message until its queue gives it up', () => {
  const run = runSystem(draw('job queue worker job>jobs jobs>worker'), 60, ['1s do jobs poison']);
  expect(run.count('jobs.deaths')).toBe(1);
  expect(run.count('jobs.done')).toBeGreaterThan(55);
});
