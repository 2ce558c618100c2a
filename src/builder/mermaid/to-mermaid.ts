/** Writes the cards and links of a system as a flowchart. */
import { COUNT, type Scenario } from '../../scenario/system/types';
import { cardOf, cardsOf, isManaged, type DrawnCard } from '../../scenario/cards/cards';
import { isGuessed } from '../guesses';
import { specOf, valuesOf, type Kinds } from '../kinds';
import { callFacts } from '../link-settings';
import { drawnLinks, type DrawnLink } from '../links';
import { weighed } from '../operations';
import { partOf } from '../../scenario/cards/palette';
import { routeWords } from '../routes';
import { arrowKey, commentOf } from './choices';
import { needsNodes } from './kept';
import { PASS_THROUGH } from './roles';
import { isPassThrough } from './splitting';

/** Any character that Mermaid, Markdown or HTML could act on is written by its number. */
const asText = (text: string): string =>
  text.replace(/[^\p{L}\p{N} .,×-]/gu, (one) => `#${one.codePointAt(0) ?? 0};`);

/**
 * The title stands in YAML, which has escapes and no entities. Escaped is also what could be taken for a tag, a fence,
 * a directive, an entity or a quote.
 */
const asYaml = (data: unknown): string =>
  JSON.stringify(data).replace(
    /[<`“”„\u007f-\u009f\u200b\u2028\u2029\ufeff\ufffe\uffff]|%(?=%)|[#&](?=#?\w+;)/g,
    (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** The share of the requests that take a link, where a part passes each request to one of several. */
function shareOn(kinds: Kinds, scenario: Scenario, { from, to, params }: DrawnLink): number | undefined {
  const front = cardOf(scenario, from)?.front;
  if (front?.kind === 'balancer' && front.params?.canary) {
    const share = Number(valuesOf(kinds, front).canaryRatio);
    return params.includes('canary') ? share : params.includes('servers') ? 1 - share : undefined;
  }
  const ways = weighed(front?.operations?.read ?? []);
  const callees = ways.map(({ steps }) => steps.flatMap(({ calls = [] }) => calls.map((call) => call.to)));
  const spreads = ways.length > 1 && callees.every((some) => some.length === 1);
  return spreads ? ways.find((_, i) => callees[i][0] === to)?.share : undefined;
}

function partComment(card: DrawnCard, id: string): string[] {
  const { part, front, count, nodes } = card;
  if (!part?.family) return [];
  if (isManaged(card)) return [commentOf(id, part.id, 'managed')];
  const mark = nodes.some((node) => isGuessed(node, COUNT)) ? '?' : '';
  return [commentOf(id, isPassThrough(front) ? PASS_THROUGH : part.id, Math.max(1, count)) + mark];
}

export function toMermaid(kinds: Kinds, written: Scenario): string {
  // With their parts named, the router, replicas and witness of a file are one card, as in a drawing.
  const scenario = { ...written, nodes: written.nodes.map((node) => ({ ...node, part: partOf(node)?.id })) };
  const cards = cardsOf(scenario);
  // A name such as "end" would be a keyword, so names stand only in quotes.
  const idOf = (name: string): string => `n${cards.findIndex((card) => card.name === name) + 1}`;
  const boxes = cards.map(({ name, part, front, count }) => {
    const { title, takes, isSource } = specOf(kinds, front);
    const text = `"${asText(name)}<br>${asText(part?.title ?? title)}${count > 1 || part?.count ? ` × ${count}` : ''}"`;
    return idOf(name) + (isSource ? `([${text}])` : takes === 'data' ? `[(${text})]` : `[${text}]`);
  });
  const links = drawnLinks(kinds, scenario);
  const spared = links.filter((link) => callFacts(kinds, scenario, link)?.settings.optional);
  const arrows = links.map((link) => {
    const line = link.type === 'events' || spared.includes(link) ? '-.->' : '-->';
    const share = shareOn(kinds, scenario, link);
    const route = routeWords(scenario, link);
    const label = route
      ? `|"${route}"|`
      : share === undefined
        ? ''
        : `|"${Number((100 * share).toPrecision(3))} %"|`;
    return `${idOf(link.from)} ${line}${label} ${idOf(link.to)}`;
  });
  const hasNodes = needsNodes(kinds, scenario);
  const comments = [
    ...cards.flatMap((card) =>
      hasNodes
        ? card.nodes.map((node) => `%% faultline: ${idOf(card.name)} has ${asYaml(node)}`)
        : partComment(card, idOf(card.name)),
    ),
    ...spared.map(({ from, to }) => commentOf(arrowKey({ from: idOf(from), to: idOf(to) }), 'not-needed')),
  ];
  const body = [...new Set([...boxes, ...arrows, ...comments])].map((line) => `  ${line}\n`).join('');
  return `---\ntitle: ${asYaml(scenario.title)}\n---\nflowchart LR\n${body}`;
}
