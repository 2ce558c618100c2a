/** The way from the parts of a challenge to a scenario. */
import { cardsOf, groupOf, toSelfHosted } from '../../scenario/cards/cards';
import { defined, type Kinds } from '../../builder/kinds';
import { arranged, flowing } from '../../builder/lanes';
import { drawnLinks } from '../../builder/links';
import { memberIds } from '../../builder/names';
import { partById } from '../../scenario/cards/palette';
import { settle, type Edit } from '../../builder/settle';
import { ZONE_LATENCY_MS } from '../../scenario/model/zones';
import { SCENARIO_VERSION, type Scenario, type ScenarioNode } from '../../scenario/system/types';
import { WARM_UP_SEC, type Challenge, type Piece, type Sketch } from './types';

export function nodesOf(name: string, piece: Piece): readonly ScenarioNode[] {
  const { count = 1, spare = 0, callSettings, nodes } = piece;
  const part = partById(piece.part);
  if (nodes || !part) return nodes ?? [];
  const params = { ...part.params, ...piece.params };
  const node = defined<ScenarioNode>({
    id: name,
    kind: part.kind,
    part: part.id,
    at: [0, 0],
    params,
    callSettings,
  });
  if (count + spare === 1) return [node];
  return memberIds(name, count + spare, []).map((id, i) => ({
    ...node,
    id,
    group: name,
    ...(i >= count && { present: false }),
  }));
}

export const allNodes = (sketch: Sketch): ScenarioNode[] =>
  Object.entries(sketch).flatMap(([name, piece]) => nodesOf(name, piece));

export function sketchOf(drawn: readonly ScenarioNode[]): Record<string, { nodes: ScenarioNode[] }> {
  const all = drawn.map(toSelfHosted);
  return Object.fromEntries(
    all.map(groupOf).map((name) => [name, { nodes: all.filter((node) => groupOf(node) === name) }]),
  );
}

/** These nodes on the network of a challenge. */
export function onNetwork(kinds: Kinds, { title, zones }: Challenge, nodes: readonly ScenarioNode[]): Edit {
  const empty: Scenario = {
    version: SCENARIO_VERSION,
    title,
    seed: 1,
    pace: 1,
    warmUpSec: WARM_UP_SEC,
    ...(zones && { zoneLatencyMs: ZONE_LATENCY_MS }),
    nodes: [],
    links: [],
  };
  return settle(kinds, empty, { ...empty, nodes });
}

export function withGiven({ given }: Challenge, sketch: Sketch): Sketch {
  const all: Record<string, Piece> = { ...given };
  for (const [name, piece] of Object.entries(sketch))
    all[name] =
      name in given
        ? { ...given[name], ...piece, params: { ...given[name].params, ...piece.params } }
        : piece;
  return all;
}

/** The given parts and those of a sketch, from left to right. Without a sketch it is the start of the challenge. */
export function designOf(kinds: Kinds, challenge: Challenge, sketch: Sketch = {}): Edit {
  const linked = onNetwork(kinds, challenge, allNodes(withGiven(challenge, sketch)));
  if (!linked.ok) return linked;
  const cards = cardsOf(linked.value).map(({ name, part }) => ({ name, rank: part?.rank ?? 99 }));
  const ranks = [...new Set(cards.map(({ rank }) => rank))].sort((a, b) => a - b);
  const lanes = ranks.map((rank) => cards.filter((card) => card.rank === rank).map(({ name }) => name));
  const links = drawnLinks(kinds, linked.value).filter(({ type }) => type !== 'own');
  const value = links.reduce(
    (now, { from, to }) => flowing(now, links, from, to),
    arranged(linked.value, lanes),
  );
  return { ok: true, value };
}
