/** The values on which a report rests, for its Markdown: a table of the components, and the network's latencies. */
import { isGuessed } from '../../../builder/guesses';
import { specOf, valuesOf, type Kinds } from '../../../builder/kinds';
import { zonesOf } from '../../../builder/members';
import type { ParamSpec, ParamValue } from '../../../kernel/shared/params';
import { cardOf, cardsOf, isManaged, type DrawnCard } from '../../../scenario/cards/cards';
import { partOf } from '../../../scenario/cards/palette';
import { findDisablingParam } from '../../../scenario/model/warnings/needs';
import { COUNT, type Scenario, type ScenarioNode } from '../../../scenario/system/types';
import { counted, valueText } from '../../../scenario/text/wording';
import { formatGuessValue } from '../guesses/words';
import { escapeText, formatTable } from './syntax';

const GUESS_MARK = ' **(guess)**';

/** The settings of a service that have no effect while it calls nothing. */
const OF_CALLS = ['skipsDead', 'downstreamTimeoutMs'];

const formatValue = (spec: ParamSpec, value: ParamValue): string =>
  spec.type !== 'number' || spec.unit === '×'
    ? valueText(spec, value)
    : spec.max <= 1 && spec.unit === ''
      ? formatGuessValue(100 * Number(value), { unit: '%' })
      : formatGuessValue(Number(value), spec);

/** The main numbers of a node, its guesses, and whatever differs from the default, the numbers first. */
function listStatedParams(kinds: Kinds, node: ScenarioNode): [name: string, spec: ParamSpec][] {
  const values = valuesOf(kinds, node);
  const main = partOf(node)?.main ?? [];
  const specs = Object.entries(specOf(kinds, node).params);
  const makesNoCalls =
    node.kind === 'service' &&
    !node.operations &&
    specs.every(([name, { type }]) => type !== 'ref' || !values[name]);
  return specs
    .filter(
      ([name, spec]) =>
        spec.type !== 'ref' &&
        findDisablingParam(node.kind, values, name, spec) === undefined &&
        !(makesNoCalls && OF_CALLS.includes(name)) &&
        (values[name] !== spec.default ||
          isGuessed(node, name) ||
          (main.includes(name) && spec.type === 'number' && values[name] !== 0)),
    )
    .sort(([, a], [, b]) => Number(b.type === 'number') - Number(a.type === 'number'));
}

/** The settings of nodes of one kind. Where they differ, each value is named. */
function describeSettings(kinds: Kinds, nodes: readonly ScenarioNode[]): string[] {
  const params = new Map(nodes.flatMap((node) => listStatedParams(kinds, node)));
  return [...params].map(([name, spec]) => {
    const values = new Set(nodes.map((node) => formatValue(spec, valuesOf(kinds, node)[name])));
    const mark = nodes.some((node) => isGuessed(node, name)) ? GUESS_MARK : '';
    return escapeText(`${spec.title}: ${[...values].join(' or ')}`) + mark;
  });
}

/** The settings of single calls, which replace those of the service. */
function describeCalls({ callSettings = {} }: ScenarioNode): string[] {
  return Object.entries(callSettings).flatMap(([to, call]) => {
    const { timeoutMs, attempts, optional, share, connections, sideBySide } = call;
    const facts = [
      timeoutMs !== undefined &&
        (timeoutMs > 0 ? `timeout ${timeoutMs.toLocaleString('en')} ms` : 'no timeout'),
      attempts !== undefined && counted(attempts, 'attempt'),
      optional !== undefined && (optional ? 'optional' : 'required'),
      share !== undefined && `in ${formatGuessValue(100 * share, { unit: '%' })} of requests`,
      connections !== undefined && `at most ${connections} at a time`,
      sideBySide === true && 'in parallel',
    ].filter((fact) => fact !== false);
    return facts.length > 0 ? escapeText(`Calls to ${to}: ${facts.join(', ')}`) : [];
  });
}

function describeCard(kinds: Kinds, card: DrawnCard): string[] {
  const { name, part, front, members, nodes, count } = card;
  const helpers = nodes.filter((node) => !members.includes(node));
  const settings = [members, ...helpers.map((helper) => [helper])].flatMap((some) =>
    describeSettings(kinds, some),
  );
  return [
    escapeText(name),
    escapeText(part?.title ?? specOf(kinds, front).title),
    isManaged(card)
      ? 'managed'
      : String(count) + (nodes.some((node) => isGuessed(node, COUNT)) ? GUESS_MARK : ''),
    escapeText(zonesOf({ nodes: members }).join(', ')),
    [...new Set([...settings, ...members.flatMap(describeCalls)])].join('; '),
    escapeText([...new Set(nodes.flatMap(({ note }) => note ?? []))].join(' ')),
  ];
}

export function formatComponentTable(kinds: Kinds, scenario: Scenario): string {
  return formatTable(
    ['Component', 'Type', 'Instances', 'Zones', 'Settings of each instance', 'Note'],
    cardsOf(scenario).map((card) => describeCard(kinds, card)),
  );
}

/** The one-way latencies between components, in plain text. The most common one is named last, for all other links. */
export function describeNetwork(scenario: Scenario): string | null {
  const pairsByLatency = new Map<number, Set<string>>();
  for (const { between, latencyMs = 0 } of scenario.links) {
    const [from, to] = between.map((end) => cardOf(scenario, end)?.name ?? end);
    const pair = from === to ? `within ${from}` : `between ${from} and ${to}`;
    pairsByLatency.set(latencyMs, (pairsByLatency.get(latencyMs) ?? new Set<string>()).add(pair));
  }
  const groups = [...pairsByLatency].sort(([, a], [, b]) => a.size - b.size);
  if (groups.length === 0) return null;
  const latencies = groups.map(([ms, pairs], i) =>
    i < groups.length - 1
      ? `${ms} ms ${[...pairs].join(', ')}`
      : `${ms} ms on ${i > 0 ? 'all other' : 'all'} links`,
  );
  const { zoneLatencyMs = 0 } = scenario;
  const acrossZones =
    zoneLatencyMs > 0 && zonesOf(scenario).length > 1 ? `; ${zoneLatencyMs} ms more between zones` : '';
  return `One-way network latency: ${latencies.join('; ')}${acrossZones}.`;
}
