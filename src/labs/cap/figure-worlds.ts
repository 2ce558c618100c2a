/** The figure of the proof: the same system twice, and Sam writes in only one of them. */
import type { FlowPart, Place, StoryFigure } from '../../scenario/lab/story-figure';
import { flowOf, systemOf } from './figure-parts';

const REPLICAS = ['north', 'south'];
const twinOf = (id: string): string => `${id}-b`;

const { nodes, links } = systemOf(REPLICAS);

export const TWO_WORLDS: StoryFigure['system'] = {
  nodes: [
    ...nodes,
    ...nodes.map((node) => ({
      ...node,
      id: twinOf(node.id),
      ...(node.group === 'store'
        ? { group: twinOf('store'), params: { ...node.params, group: twinOf('store') } }
        : { params: { ...node.params, to: twinOf(String(node.params?.to)) } }),
    })),
  ],
  links: [
    ...links,
    ...links.map((link) => ({
      ...link,
      between: [twinOf(link.between[0]), twinOf(link.between[1])] as const,
    })),
  ],
};

/** The same knobs in both worlds. */
export function inBoth<Value>(knobs: Readonly<Record<string, Value>>): Record<string, Value> {
  const twins = Object.entries(knobs).map(([key, value]) => [key.replace(/^[^.]+/, twinOf), value] as const);
  return { ...knobs, ...Object.fromEntries(twins) };
}

const USUAL = flowOf(REPLICAS);

function worldOf(label: string, change: (place: Place) => Partial<Place>): FlowPart {
  const places = USUAL.places.map((place): Place => {
    const at = [place.at[0] < 0.5 ? 0.19 : 0.81, place.at[1] < 0.5 ? 0.27 : 0.84] as const;
    return { ...place, at, phoneAt: at, width: 94, phoneWidth: 96, ...change(place) };
  });
  const zones = [{ label, ids: places.map(({ id }) => id) }];
  return { ...USUAL, height: 280, phoneHeight: 280, places, zones };
}

const twinPlace = ({ id, lines }: Place): Partial<Place> => ({
  id: twinOf(id),
  lines: id === 'sam' ? [() => '…', () => 'no change'] : lines,
});

export const WORLD_FLOWS = [worldOf('Sam writes', () => ({})), worldOf('Sam doesn’t', twinPlace)];
