/** The elements that a chain of causes highlights in the views. Pure. */
import type { RunDescription, CausalChain } from '../../protocol/messages';

export interface ChainHighlights {
  events: ReadonlySet<number>;
  nodes: ReadonlySet<string>;
  /** The indices of links in `RunDescription.links`. */
  links: ReadonlySet<number>;
  /** Messages in the format of `flightKey`. */
  flights: ReadonlySet<string>;
}

/** The key of a message. The number of a message is unique only on its link. */
export function flightKey(link: number, number: number): string {
  return `${link} ${number}`;
}

/** All elements that appear in the steps of a chain. */
export function highlightsOf(why: CausalChain, links: RunDescription['links']): ChainHighlights {
  const nodes = new Set<string>();
  const highlights = {
    events: new Set<number>(),
    nodes,
    links: new Set<number>(),
    flights: new Set<string>(),
  };
  for (const { event, node, flight } of why.steps) {
    highlights.events.add(event);
    if (node !== null) nodes.add(node);
    if (!flight) continue;
    highlights.links.add(flight.link);
    highlights.flights.add(flightKey(flight.link, flight.number));
    const ends = links[flight.link];
    if (ends) nodes.add(ends.from).add(ends.to);
  }
  return highlights;
}
