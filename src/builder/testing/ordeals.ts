/** Hard times for one card of a drawing. A setting that changes the run in none of them does nothing there. */
import { totalsOf } from '../../kernel/metrics/readings';
import { Simulation } from '../../kernel/simulation';
import { US_PER_S } from '../../kernel/shared/time';
import { inputsOf } from '../../labs/testing/runs';
import { viewOfSummary } from '../../run/cards/summaries';
import { buildModel } from '../../scenario/model/build';
import { builtIn as kinds } from '../../scenario/model/parts';
import { onNodes } from '../../scenario/model/targets';
import type { Scenario } from '../../scenario/system/types';
import { cardOf, cardsOf, type DrawnCard } from '../../scenario/cards/cards';
import { specOf } from '../kinds';
import { drawnLinks, reached } from '../links';

/** Its length in seconds, and its inputs. */
type Ordeal = readonly [seconds: number, ...inputs: string[]];
type Trial = readonly [Scenario, Ordeal];

export function ordealsOf(scenario: Scenario, name: string): Ordeal[] {
  const card = cardOf(scenario, name);
  if (!card) throw new Error(`There is no card ${name}.`);
  const links = drawnLinks(kinds, scenario);
  const cards = (names: string[]): DrawnCard[] => names.flatMap((name) => cardOf(scenario, name) ?? []);
  const next = cards(links.filter(({ from }) => from === card.name).map(({ to }) => to));
  const behind = cards([...reached(links, [card.name])]).filter((one) => one !== card);
  const sources = cardsOf(scenario).filter(({ front }) => specOf(kinds, front).isSource);
  const on = (some: DrawnCard[], input: string, from = 0, to = Infinity): string[] =>
    some.flatMap(({ members, count }) =>
      members.slice(from, Math.min(to, count)).map(({ id }) => input.replace('#', id)),
    );
  const writes = on(sources, '0s set #.writeRatio 0.5');
  const impatient = scenario.nodes
    .filter((node) => !card.nodes.includes(node))
    .flatMap((node) =>
      Object.keys(specOf(kinds, node).params)
        .filter((param) => param.endsWith('Cancels'))
        .map((param) => `0s set ${node.id}.${param} true`),
    );
  const own = card.nodes.map(({ id }) => id);
  const wires = scenario.links.filter(({ between }) => between.some((id) => own.includes(id)));
  const lossy = wires.map(({ between }) => `1s..9s loss ${between.join('<->')} 0.3`);
  const actions = [...new Set([card.members[0], card.nodes[card.nodes.length - 1]])].flatMap((node) =>
    Object.keys(kinds.kind(node.kind)?.actions ?? {}).map((action) => `1s do ${node.id} ${action}`),
  );
  const queues = scenario.nodes.filter(({ kind }) => kind === 'queue');
  // Without a queue, a slow node rejects requests.
  const full = next.filter(({ members }) =>
    ['workers', 'queueCapacity'].every((param) => param in specOf(kinds, members[0]).params),
  );
  const scalable = card.count > 1 && kinds.kind(card.members[0].kind)?.scaling ? [card.members[0]] : [];
  return [
    [14, ...on(next, '1s..3s kill #'), ...on(next, '5s..9s pause #')],
    [12, ...on(sources, '1s..3s spike # 8'), ...on([card, ...behind], '1s..4s slow # 50')],
    [14, ...writes, ...lossy],
    [
      5,
      ...writes,
      ...impatient,
      ...on(sources, '0s set #.clients 1'),
      ...on([card, ...behind], '1s..4s slow # 30'),
    ],
    [12, ...writes, ...on([card], '1s..5s crash #', 0, 1), ...on([card], '7s..10s isolate #', 1)],
    [14, ...on(next, '1s..5s crash #', 0, 1), ...on(next, '8s..11s kill #', 0, 1)],
    ...[100, 150, 200, 300].map((ms): Ordeal => [1, ...on(next, `0s..${ms}ms kill #`)]),
    [
      2,
      ...on(full, '0s set #.queueCapacity 0'),
      ...on(full, '0s set #.workers 1'),
      ...on(full, '0s slow # 10'),
    ],
    ...scalable.map(({ id }): Ordeal => [12, `0s remove ${id}`, `10s add ${id}`]),
    [18, ...on(next, '11s kill #')],
    [8, ...writes, `2s..6s crash ${own[own.length - 1]}`],
    [25, ...on(sources, '0s..6s spike # 4'), ...on(sources, '6s spike # 0.2'), ...on(behind, '0s slow # 5')],
    ...queues.map(({ id }): Ordeal => [4, ...writes, `0s do ${id} poison`]),
    ...actions.map((action): Ordeal => [8, ...writes, ...on(sources, '0s spike # 2'), action]),
    ...actions.map((action): Ordeal => [12, ...writes, ...lossy, action]),
    // Work of many steps, such as a move of keys, gets to its last one only when few messages are lost.
    ...actions.map((action): Ordeal => [
      60,
      ...writes,
      ...lossy.map((one) => one.replace('..9s', '').replace('0.3', '0.15')),
      ...[1, 15, 30, 45].map((sec) => action.replace('1s', `${sec}s`)),
    ]),
  ];
}

/** `hash` stands for all events and for the cards. */
type Seen = Record<'hash' | 'figures', string>;

/** A run after each second. */
function* course(scenario: Scenario, [seconds, ...inputs]: Ordeal): Generator<Seen, undefined> {
  const model = buildModel(kinds, scenario);
  const sim = new Simulation(model);
  sim.setInputs(onNodes(model, inputsOf(inputs)));
  for (let us = US_PER_S; us <= seconds * US_PER_S; us += US_PER_S) {
    sim.advance(us);
    const { metrics } = sim.world;
    const { count } = totalsOf(metrics, us);
    const summaries = us === US_PER_S ? sim.world.nodes.map((node) => viewOfSummary(sim, node, us)) : [];
    const counts = Array.from(metrics.counters, (_, index) => count(index));
    yield {
      hash: sim.hashHex() + JSON.stringify(summaries),
      figures: `${counts.join()} ${metrics.gauges.join()}`,
    };
  }
}

/** The runs of the drawing that was compared last. The next setting is often tried on the same. */
const known = {
  scenario: null as Scenario | null,
  runs: new Map<string, { seen: Seen[]; rest: ReturnType<typeof course> }>(),
};

/** Tells whether a second run differs from the first. It ends at the first difference. */
export function differs(
  [scenario, ordeal]: Trial,
  other: Trial,
  by: readonly (keyof Seen)[] = ['hash', 'figures'],
): boolean {
  if (known.scenario !== scenario) known.runs.clear();
  const run = known.runs.get(ordeal.join()) ?? { seen: [], rest: course(scenario, ordeal) };
  known.scenario = scenario;
  known.runs.set(ordeal.join(), run);
  let i = 0;
  for (const seen of course(...other)) {
    const next = i < run.seen.length ? undefined : run.rest.next().value;
    if (next) run.seen.push(next);
    const before = run.seen[i++];
    if (by.some((key) => before[key] !== seen[key])) return true;
  }
  return false;
}
