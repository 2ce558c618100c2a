/** What the search can find. The build collects the entries, in `tools/vite-plugins/search/`. */

/** Of several entries with the title that was typed, the earlier type comes first. */
export const ENTRY_TYPES = [
  'Lab',
  'Page',
  'Variant',
  'Outage',
  'Challenge',
  'Exercise',
  'Question',
  'Glossary',
  'Compare',
  'Curve',
  'Situation',
  'Manual',
  'Story',
  'Experiment',
] as const;

export interface SearchEntry {
  type: (typeof ENTRY_TYPES)[number];
  title: string;
  /** The lab or the page that it is a part of. */
  context?: string;
  /** From the root of the site: `#/raft` in the playground, or `docs/` outside it. */
  href: string;
  /** Other names, which count like the title but are not shown. */
  keywords?: readonly string[];
  /** Its paragraphs, list items and table rows. A result shows the one that matches best. */
  passages: readonly string[];
}
