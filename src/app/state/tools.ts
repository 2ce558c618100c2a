/** The tool panels beside the diagram, and how to read the open ones from stored preferences of any version. */

/** `why` shows the causal chain while no other tool is open. */
export const TOOLS = ['story', 'controls', 'code', 'why', 'inspect', 'interview'] as const;
export type ToolId = (typeof TOOLS)[number];

/** Tools that only labs have, and user-built systems, exercises and outages do not. */
export const LAB_ONLY_TOOLS: readonly ToolId[] = ['story', 'code', 'interview'];

export const TOOL_TITLES: Readonly<Record<ToolId, string>> = {
  story: 'Story',
  controls: 'Settings',
  why: 'Causes',
  inspect: 'Inspect',
  code: 'Code',
  interview: 'Interview',
};

/** A chain does not outlast its visit. Earlier releases had panels `more` and `log`, which *Inspect* replaces. */
function toolsIn(list: unknown): ToolId[] {
  const known: readonly unknown[] = TOOLS.filter((id) => id !== 'why');
  const found = (Array.isArray(list) ? list : [])
    .map((id: unknown) => (id === 'more' || id === 'log' ? 'inspect' : id))
    .filter((id): id is ToolId => known.includes(id));
  return [...new Set(found)];
}

/** Reads the open and pinned tools. Older versions stored one panel with tabs, whose open tab becomes an open tool. */
export function toolsFrom(stored: Partial<Record<string, unknown>>): { tools: ToolId[]; pinned: ToolId[] } {
  if (Array.isArray(stored.tools)) {
    const tools = toolsIn(stored.tools);
    return { tools, pinned: toolsIn(stored.pinned).filter((id) => tools.includes(id)) };
  }
  if (hadPanel(stored)) {
    const [tab = 'controls'] = toolsIn([stored.tab]);
    return { tools: [tab], pinned: [] };
  }
  return { tools: [], pinned: [] };
}

function hadPanel({ showPanel, tab }: Partial<Record<string, unknown>>): boolean {
  return showPanel !== false && (showPanel === true || tab !== undefined);
}

/** Reads whether *More charts* is open. Older versions stored a *Charts* tool, or a flag for showing only charts. */
export function moreChartsFrom(stored: Partial<Record<string, unknown>>): boolean {
  if (typeof stored.moreCharts === 'boolean') return stored.moreCharts;
  return Array.isArray(stored.tools)
    ? stored.tools.includes('charts')
    : !hadPanel(stored) && stored.showCharts === true;
}

/** Reads whether the seed and hash are unfolded. In older versions, an open *Inspect* always showed them. */
export function runFactsFrom(stored: Partial<Record<string, unknown>>): boolean {
  if (typeof stored.runFacts === 'boolean') return stored.runFacts;
  return Array.isArray(stored.tools)
    ? stored.tools.includes('inspect')
    : hadPanel(stored) && stored.tab === 'inspect';
}
