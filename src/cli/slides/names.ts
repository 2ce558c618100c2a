/** Finds the names in a slide that its lab lacks. The page leaves those out in silence. */
import type { Model } from '../../kernel/model';
import { labEntries } from '../../labs/index';
import { labIdOf, outages } from '../../labs/outages/index';
import { cardsNeededBy } from '../../run/shared/saved-slide';
import { currentChartId, SIGNAL_CHART_IDS } from '../../scenario/lab/signals';
import type { RunSlide } from '../../scenario/formats/talks/talk';
import type { Lab } from '../../scenario/lab/types';
import { meant, rightName } from '../../scenario/written/meant';

export function describeUnknownLab(id: string): string {
  const known = [...labEntries, ...outages].map((one) => one.id);
  const found = meant(id.replace(/^outages\//, ''), known);
  const advice = found
    ? `Did you mean ${labIdOf(found)}?`
    : 'Choose one of those that the command list prints.';
  return `There is no lab called ${id}. ${advice}`;
}

export function findUnknownNames(
  noun: string,
  field: string,
  names: readonly string[],
  known: readonly string[],
): string[] {
  return [...new Set(names)]
    .filter((name) => !known.includes(name))
    .map((name) => `There is no ${noun} called ${name} (${field}). ${rightName(name, known)}`);
}

function findUnknownLink({ groups, nodes, links }: Model, field: string, ends: readonly string[]): string[] {
  const unknown = findUnknownNames('node', field, ends, [...groups.keys()]);
  if (ends.length === 0 || unknown.length > 0) return unknown;
  const [starts, stops] = ends.map((end) => (groups.get(end) ?? []).map((index) => nodes[index].id));
  const neighbours = links.flatMap(({ from, to }) => (starts.includes(from) ? to : []));
  return neighbours.some((id) => stops.includes(id))
    ? []
    : [`There is no link from ${ends[0]} to ${ends[1]} (${field}). Name two nodes that are linked.`];
}

export function findLookFaults(
  { look = {}, opened = [], selection }: RunSlide,
  lab: Lab,
  model: Model,
): string[] {
  const { picture = {}, chart } = look;
  const cards = [...model.groups.keys()];
  const views = [...new Set(['topology', ...lab.views])];
  const charts = [...new Set([...SIGNAL_CHART_IDS, ...lab.charts.map(({ id }) => id)])];
  return [
    findUnknownNames('view', 'look.views', look.views ?? [], views),
    findUnknownNames('node', 'look.nodes', look.nodes ?? [], cards),
    findUnknownNames('node', 'look.cards', look.cards ?? [], cards),
    findUnknownLink(model, 'look.link', look.link ?? []),
    findUnknownNames('chart', 'look.chart', chart ? [currentChartId(chart, lab.charts)] : [], charts),
    findUnknownNames('node', 'look.picture', cardsNeededBy(picture), cards),
    findUnknownNames('view', 'look.picture', [picture.view?.id ?? [], picture.beside ?? []].flat(), views),
    findUnknownNames('node', 'opened', cardsNeededBy({ opened }), cards),
    selection?.kind === 'node'
      ? findUnknownNames('node', 'selection', [selection.id], [...model.nodeIndex.keys()])
      : [],
    selection?.kind === 'link' ? findUnknownLink(model, 'selection', [selection.from, selection.to]) : [],
  ].flat();
}
