/** Tells the message layer which links are replaced by the arrows of a traced request. */
import { create } from 'zustand';

/** Maps the index of each replaced link to whether one of its arrows shows a lost message. */
export const useReplacedLinks = create<{ links: ReadonlyMap<number, boolean> }>(() => ({ links: new Map() }));

export function replaceLinks(links: readonly [number, boolean][]): void {
  useReplacedLinks.setState({ links: new Map(links) });
}
