/** The tools at the right of the picture, and those that stored preferences had open. */

/** The last four are reached through *More*. */
export const TOOLS = ['story', 'controls', 'charts', 'more', 'inspect', 'code', 'log', 'interview'] as const;
export type ToolId = (typeof TOOLS)[number];

export const TOOL_TITLES: Readonly<Record<ToolId, string>> = {
  story: 'Story',
  controls: 'Knobs',
  charts: 'Charts',
  more: 'More',
  inspect: 'Inspect',
  code: 'Code',
  log: 'Log',
  interview: 'Interview',
};

function toolsIn(list: unknown): ToolId[] {
  const known: readonly unknown[] = TOOLS;
  const found = (Array.isArray(list) ? list : []).filter((id): id is ToolId => known.includes(id));
  return [...new Set(found)];
}

/**
 * Earlier pages had a panel with tabs, and the charts below the picture. Whoever left the panel open finds its tab open
 * as a tool; whoever had the charts alone finds those.
 */
export function toolsFrom(stored: Partial<Record<string, unknown>>): { tools: ToolId[]; pinned: ToolId[] } {
  if (Array.isArray(stored.tools)) {
    const tools = toolsIn(stored.tools);
    return { tools, pinned: toolsIn(stored.pinned).filter((id) => tools.includes(id)) };
  }
  if (stored.showPanel !== false && (stored.showPanel === true || stored.tab !== undefined)) {
    const [tab = 'controls'] = toolsIn([stored.tab]);
    return { tools: [tab], pinned: [] };
  }
  return { tools: stored.showCharts === true ? ['charts'] : [], pinned: [] };
}
