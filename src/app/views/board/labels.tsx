/** The text around the cells of a board: column headers, row labels and totals. */
import { memo, type CSSProperties } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { widthOf } from '../../../drawing/text/text-width';
import type { BoardRow, Membership } from '../../../nodes/display/view';
import { downLabel } from '../../../drawing/diagram/down-labels';
import { faultLabel, faultOf } from '../../../drawing/diagram/fault-labels';
import { useLab } from '../../state/run/store';
import { epochColour } from '../../../drawing/pens/epochs';
import { memberOf, staleLeaders } from '../cluster/members';
import { useClusterLabels } from '../cluster/use-cluster-labels';
import { useViewData } from '../cluster/use-view-data';
import { useNodeButton } from '../ring/use-node-button';
import styles from './board.module.css';
import {
  countMarksByColumn,
  LINE_PX,
  describeCell,
  pickLabelIndices,
  hasAlertStatus,
  TWO_LINES_PX,
  type BoardLayout,
  type BoardTable,
} from '../../../drawing/views/board/layout';

const SMALL = { size: 12 };

export function BoardLabels({ table, layout }: { table: BoardTable; layout: BoardLayout }) {
  const { frame, rows } = table;
  const { columns } = frame;
  const { nameW, left, top, cellW, cellH, isDense } = layout;
  const priorityNodes = usePriorityNodes();
  const { roles } = useClusterLabels(columns[0] ?? '');
  const snapshots = useViewData<Membership>('membership', null, layout.hasPills ? null : []);
  const stale = staleLeaders((snapshots ?? []).map((snapshot) => memberOf(snapshot, roles)));
  const counts = frame.counts ? countMarksByColumn(table, frame.counts.letters) : [];
  const columnsWithCounts = counts.flatMap((count, i) => (count > 0 ? [i] : []));
  columnsWithCounts.sort((a, b) => (counts[b] ?? 0) - (counts[a] ?? 0));
  const nameWidth = Math.max(...columns.map((id) => widthOf(id, SMALL))) + (isDense ? 10 : 0);
  const labelledColumns = pickLabelIndices(columns.length, cellW, nameWidth, [
    ...priorityNodes.map((id) => columns.indexOf(id)),
    ...columnsWithCounts,
  ]);
  const labelledRows = pickLabelIndices(rows.length, cellH, LINE_PX, [
    ...priorityNodes.map((id) => rows.findIndex(({ name }) => name === id)),
    ...rows.flatMap((row, i) => (hasAlertStatus(row) ? [i] : [])),
  ]);
  const countsTop = top + rows.length * cellH + 3;
  return (
    <>
      <p className={styles.corner} style={{ height: top }} hidden={layout.hasPills}>
        <span style={{ width: nameW }}>{frame.rowsAre}</span>
        {frame.valuesAre}
      </p>
      {labelledColumns.map((i) => (
        <div
          key={columns[i]}
          className={styles.columnHeader}
          style={{ left: left + (i + 0.5) * cellW, height: top }}
        >
          {frame.hasPlainColumns ? (
            columns[i]
          ) : (
            <NodeLabel
              id={columns[i] ?? ''}
              hasRole={!isDense}
              width={cellW}
              isStale={stale.includes(columns[i] ?? '')}
            />
          )}
        </div>
      ))}
      <ol aria-label={frame.title}>
        {labelledRows.map((i) => (
          <li key={i} className={styles.row} style={{ top: top + i * cellH, height: cellH }}>
            {rows[i] && <RowLabels table={table} row={rows[i]} layout={layout} />}
          </li>
        ))}
      </ol>
      {frame.counts && (
        <p className={styles.counts} style={{ top: countsTop }}>
          {frame.counts.title}
          {pickLabelIndices(0, cellW, widthOf('00', SMALL) + 2, columnsWithCounts).map((i) => (
            <b key={i} style={{ left: left + (i + 0.5) * cellW }} title={columns[i]}>
              {counts[i]}
            </b>
          ))}
        </p>
      )}
    </>
  );
}

/** The nodes whose labels have priority: the selected one, then those with a fault. */
function usePriorityNodes(): readonly string[] {
  return useLab(
    useShallow(({ selection, summaries }) => [
      ...(selection?.kind === 'node' ? [selection.id] : []),
      ...Object.values(summaries).flatMap((summary) => (faultOf(summary) !== '' ? [summary.id] : [])),
    ]),
  );
}

/** A button that selects a node. Under the name it shows the node's fault, or else its role. */
const NodeLabel = memo(function NodeLabel({
  id,
  hasRole,
  width,
  isStale = false,
}: {
  id: string;
  hasRole: boolean;
  width: number;
  /** It leads, and another node leads a higher term. */
  isStale?: boolean;
}) {
  const isRoomy = width >= 58;
  const button = useNodeButton(id);
  const fault = useLab(({ summaries }) =>
    summaries[id]?.life === 'down' ? 'down' : faultLabel(summaries[id]),
  );
  const chip = useLab(({ summaries }) => summaries[id]?.chip);
  const isLeader = useLab(({ summaries }) => summaries[id]?.leads === true) && !isStale;
  const downText = useLab(({ summaries }) => downLabel(summaries[id]));
  const ownRole = `${isStale ? 'stale ' : ''}${chip?.text.split(' · ')[0] ?? ''}`;
  const tone = isStale && chip?.tone !== 'bad' ? 'warn' : chip?.tone;
  const role = (fault === 'down' && isRoomy ? downText : fault) || ownRole;
  // A narrow column shows the role only if it is unusual.
  const showsRole = hasRole && (isRoomy || fault !== '' || chip?.tone !== 'calm');
  const isTooLong = showsRole && widthOf(role, SMALL) > width;
  return (
    <button
      type="button"
      className={styles.node}
      {...button}
      aria-label={role === '' ? id : `${id}: ${role}`}
      title={isTooLong ? role : undefined}
      data-fault={fault || undefined}
      data-leads={(isLeader && fault === '') || undefined}
    >
      <b>{id}</b>
      {hasRole && (
        <small
          data-tone={fault === '' ? tone : undefined}
          style={isTooLong ? { maxWidth: width } : undefined}
        >
          {showsRole && role}
        </small>
      )}
    </button>
  );
});

function RowLabels({
  table: { frame },
  row,
  layout,
}: {
  table: BoardTable;
  row: BoardRow;
  layout: BoardLayout;
}) {
  const { values = [], edge } = row;
  const { name, by, remark } = (layout.hasPills && row.inFull) || row;
  const { nameW, valueW, left, cellW, cellH, isDense, isNarrow } = layout;
  const hasTwoLines = cellH >= TWO_LINES_PX;
  const cells = frame.columns.flatMap((id, i) => {
    const says = isDense ? '' : describeCell(frame, row, i);
    return says === '' ? [] : [`${id}: ${says}`];
  });
  return (
    <>
      <span className={styles.name} style={{ width: nameW }} data-tall={cellH >= 56 || undefined}>
        {frame.columns.includes(name) ? <NodeLabel id={name} hasRole={false} width={0} /> : <b>{name}</b>}
        {by !== undefined && <small>{by}</small>}
      </span>
      <span className={styles.values} style={{ width: valueW }}>
        {values.map(({ text, colour }) => (
          <b key={text} style={valueStyle(colour)}>
            {text}
          </b>
        ))}
        {row.userLabel ? (
          <small className={styles.userLabel}>{row.userLabel}</small>
        ) : (
          remark !== undefined && hasTwoLines && <small>{remark}</small>
        )}
      </span>
      <span className="visually-hidden">{cells.join('; ')}</span>
      {edge && (
        <span
          className={isDense && (isNarrow || !hasAlertStatus(row)) ? 'visually-hidden' : styles.rowStatus}
          style={{ left: left + frame.columns.length * cellW + layout.tallyW }}
        >
          <b data-tone={edge.tone}>{edge.text}</b>
          {hasTwoLines && fitsWithDetail(edge, layout) && <small>{edge.detail}</small>}
        </span>
      )}
    </>
  );
}

/** Whether a row is high enough for its status and the detail below it, wrapped to the width of their column. */
function fitsWithDetail({ text, detail }: NonNullable<BoardRow['edge']>, layout: BoardLayout): boolean {
  if (detail === undefined) return false;
  const { statusW, cellH, isNarrow } = layout;
  const [size, padding] = isNarrow ? [12, 4] : [15, 16];
  const linesOf = (width: number): number => Math.ceil(width / (statusW - padding));
  const statusHeight = 1.2 * size * linesOf(widthOf(text, { size, isBold: true }));
  return statusHeight + LINE_PX * linesOf(widthOf(detail, SMALL)) <= cellH;
}

function valueStyle(colour: number): CSSProperties {
  return { background: epochColour(colour) };
}
