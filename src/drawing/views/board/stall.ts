/** A board of decisions shows none that is old: during an outage, its green rows would be read as the present. Pure. */
import { US_PER_S } from '../../../kernel/shared/time';
import type { BoardRow } from '../../../nodes/display/view';
import type { BoardTable } from './layout';

/** The whole seconds since the board's last decision; 0 for a board that shows no decisions. */
export function stallSecOf({ frame }: BoardTable, nowUs: number): number {
  return Math.max(0, Math.floor((nowUs - (frame.decidedUs ?? nowUs)) / US_PER_S));
}

/** After a second without a decision, only violations remain, and the rows that still wait for a quorum. */
export function withoutOldDecisions(table: BoardTable, stallSec: number): BoardTable {
  if (stallSec === 0) return table;
  const { frame, rows } = table;
  const decided = rows.filter(({ edge }) => edge?.tone === 'good').map(({ inFull }) => inFull?.name);
  const isPast = ({ edge, feeds, inFull }: BoardRow): boolean =>
    edge?.tone === 'muted' || feeds !== undefined || decided.includes(inFull?.name);
  const kept = rows.filter((row) => row.edge?.tone === 'bad' || !isPast(row));
  const relinked = kept.map(({ boundBy, ...row }): BoardRow => {
    const index = kept.findIndex((one) => boundBy && one === rows[boundBy.row]);
    return boundBy && index >= 0 ? { ...row, boundBy: { ...boundBy, row: index } } : row;
  });
  const next: BoardRow = {
    name: 'next',
    marks: [' '.repeat(frame.columns.length)],
    edge: { text: 'no proposal', tone: 'muted' },
  };
  const isAlert = frame.verdict?.tone === 'bad' || frame.verdict?.tone === 'warn';
  const text = `Nothing has been decided for ${stallSec} s.`;
  return {
    frame: isAlert ? frame : { ...frame, verdict: { text, tone: 'warn' } },
    rows: relinked.length > 0 ? relinked : [next],
  };
}
