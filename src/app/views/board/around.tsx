/** What a board with words has around its marks: faults behind them, a tool above them, and a verdict below. */
import { ReactFlowProvider } from '@xyflow/react';
import { useShallow } from 'zustand/react/shallow';
import type { BoardFrame } from '../../../nodes/serving/view';
import type { SummaryView } from '../../../protocol/messages';
import { PartitionTool } from '../../diagram/canvas/partition';
import { Drawing } from '../../diagram/detail/drawing';
import { NONE, useLab } from '../../state/run/store';
import { sayClients } from '../ring/words';
import styles from './board.module.css';
import { feedMarks } from './feed';
import type { Layout, Table } from './layout';

interface Drawn {
  table: Table;
  layout: Layout;
}

/** Rows that break an invariant, columns of nodes that are down, and the wall behind the first side of a partition. */
export function Faults({ table: { frame, rows }, layout, side }: Drawn & { side: readonly string[] }) {
  const { left, top, cellW, cellH } = layout;
  // A node with a fault of its own that has no mark in the newest row takes no part either.
  const isOut = (summary: SummaryView | undefined, i: number): boolean =>
    summary?.life === 'down' || (summary?.chip?.tone === 'bad' && rows.at(-1)?.marks.at(-1)?.[i] === ' ');
  const down = useLab(useShallow(({ summaries }) => frame.columns.map((id, i) => isOut(summaries[id], i))));
  const height = top + rows.length * cellH;
  const before = frame.columns.filter((id) => side.includes(id)).length;
  const broken = rows.flatMap(({ edge, inFull }) => (edge?.tone === 'bad' ? [inFull?.name] : []));
  return (
    <>
      {rows.map(
        ({ inFull }, i) =>
          broken.includes(inFull?.name) && (
            <i key={i} className={styles.broken} style={{ top: top + i * cellH, height: cellH }} />
          ),
      )}
      {frame.columns.map(
        (id, i) =>
          down[i] && (
            <i key={id} className={styles.down} style={{ left: left + i * cellW, width: cellW, height }} />
          ),
      )}
      {before > 0 && before < frame.columns.length && (
        <i className={styles.wall} style={{ left: left + before * cellW, height }} />
      )}
    </>
  );
}

export function Feeds({ table, layout }: Drawn) {
  return (
    <svg className={styles.feeds} aria-hidden="true">
      <Drawing marks={feedMarks(table, layout)} />
    </svg>
  );
}

/** A line between two columns splits the network. */
export function Splitter({ table: { frame }, layout: { left, top, cellW, cellH } }: Drawn) {
  const boxes = new Map(
    frame.columns.map((id, i) => [id, { x: left + i * cellW, y: top, width: cellW, height: cellH }]),
  );
  return (
    <ReactFlowProvider>
      <PartitionTool boxes={boxes} />
    </ReactFlowProvider>
  );
}

export function Verdict({ verdict }: Pick<BoardFrame, 'verdict'>) {
  const { says, tone } = useLab(
    useShallow(({ opened, summaries, step }) =>
      sayClients(
        (opened?.nodes ?? NONE).flatMap(({ id, isSource }) => (isSource ? (summaries[id] ?? []) : [])),
        {
          hasLeader: Object.values(summaries).some(({ leads, life }) => leads && life !== 'down'),
          isStepping: step !== null,
        },
      ),
    ),
  );
  return (
    <p className={styles.verdict}>
      <b data-tone={verdict?.tone}>{verdict?.text}</b>
      {verdict?.tone !== 'bad' && <span data-tone={tone}>Clients: {says}</span>}
    </p>
  );
}
