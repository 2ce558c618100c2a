/** Decides where the charts and the open tools go in a window of a given width. Pure. */
import type { ToolId } from './tools';

/** From this width on, the charts have a column beside the diagram, and the views have tabs. */
export const LAPTOP_FROM_PX = 1192;
/** From this width on, every tool has a column beside the charts. */
const TOOL_COLUMNS_FROM_PX = 1700;
/** A diagram of 880 px with its margins, and the charts. Tools share one column rather than leave less. */
const RESERVED_PX = 1400;

export const TOOL_WIDTH_PX = 320;
export const CODE_WIDTH_PX = 580;

export interface Columns {
  charts: 'column' | 'narrow column' | 'row' | 'none';
  /** The tools in the column of the charts, below the first one. */
  belowChart: readonly ToolId[];
  /** The columns between diagram and charts, each with its tools from top to bottom. */
  toolColumns: readonly (readonly ToolId[])[];
}

/** @param wantsAllCharts *More charts* is open, which needs a column on a tablet too */
export function arrangeColumns(tools: readonly ToolId[], widthPx: number, wantsAllCharts: boolean): Columns {
  const hasCode = tools.includes('code');
  const oneColumn = tools.length > 0 ? [tools] : [];
  if (widthPx >= TOOL_COLUMNS_FROM_PX) {
    const toolsPx = tools.reduce((sum, id) => sum + (id === 'code' ? CODE_WIDTH_PX : TOOL_WIDTH_PX), 0);
    const toolColumns = widthPx - toolsPx >= RESERVED_PX ? tools.map((id) => [id]) : oneColumn;
    return { charts: hasCode ? 'narrow column' : 'column', belowChart: [], toolColumns };
  }
  if (hasCode) return { charts: 'none', belowChart: [], toolColumns: oneColumn };
  if (widthPx < LAPTOP_FROM_PX)
    return {
      charts: wantsAllCharts && tools.length === 0 ? 'column' : 'row',
      belowChart: [],
      toolColumns: oneColumn,
    };
  // A held slider forecasts in all charts, so Settings covers none of them.
  return tools.includes('controls')
    ? { charts: 'column', belowChart: [], toolColumns: oneColumn }
    : { charts: 'column', belowChart: tools, toolColumns: [] };
}
