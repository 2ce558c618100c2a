/** A curve as the tab and a slide show it: the plot, its sentence, and the rows at the marker. */
import { Check } from 'lucide-react';
import { Fragment, useState, type ReactNode } from 'react';
import type { Cell } from '../../../compare/shared/cells';
import { rowsOf } from '../../../compare/shared/comparison';
import type { Curve, CurvePlan } from '../../../compare/shared/curve';
import { capitalised } from '../../../compare/shared/figure-text';
import type { Column } from '../../../compare/shared/matrix';
import { formatNumber } from '../../../compare/shared/numbers';
import { sentenceOf } from '../../../compare/shared/sentence';
import { formatCell, formatRange, markText, remarksOf, spokenCell } from '../../../compare/shared/text';
import type { Lab } from '../../../scenario/lab/types';
import { announceOnMount } from '../../../ui/announce';
import { CurvePlot } from './curve-plot';
import styles from './curve.module.css';
import { LineKey } from './line-symbol';

interface CurveFigureProps {
  curvePlan: CurvePlan;
  curve: Curve;
  /** What stands above the plot, above the rows, and below them. */
  heading: ReactNode;
  rowsHeading: ReactNode;
  children?: ReactNode;
  /** False on a slide, until the speaker reveals the lines. */
  isRevealed?: boolean;
  isEditable?: boolean;
  onWatch?: (column: Column, cell: Cell) => void;
}

export function CurveFigure(props: CurveFigureProps): ReactNode {
  const {
    curvePlan,
    curve,
    heading,
    rowsHeading,
    children,
    isRevealed = true,
    isEditable = false,
    onWatch,
  } = props;
  const [pointed, setPointed] = useState<number>();
  const { column } = curve.marked;
  const best = Math.max(
    0,
    column.cells.findIndex(({ mark }) => mark === 'best'),
  );
  const sentence = isRevealed ? sentenceOf(curvePlan, curve) : null;
  return (
    <div className={styles.figure} aria-busy={curve.findings === null}>
      <div className={styles.heading}>{heading}</div>
      <CurvePlot {...{ curvePlan, curve, isEditable }} selected={pointed ?? best} hasLines={isRevealed} />
      <p className={styles.sentence} role="status" ref={announceOnMount}>
        {sentence?.map((part, i) =>
          typeof part === 'string' ? <Fragment key={i}>{part}</Fragment> : <b key={i}>{part.strong}</b>,
        )}
        {isRevealed && !sentence && <span>Running…</span>}
      </p>
      <div className={styles.side}>
        <div className={styles.heading}>{rowsHeading}</div>
        <ul className={styles.rows} aria-label="Rows at the marker">
          {column.cells.map((cell, row) => (
            <li
              key={cell.variant.id}
              onPointerEnter={setPointed.bind(null, row)}
              onPointerLeave={setPointed.bind(null, undefined)}
              onFocus={setPointed.bind(null, row)}
              onBlur={setPointed.bind(null, undefined)}
            >
              <Row lab={curvePlan.plan.comparison.lab} {...{ column, cell, row, isRevealed, onWatch }} />
            </li>
          ))}
        </ul>
        {children}
      </div>
      {isRevealed && <SpokenTable {...{ curvePlan, curve }} />}
    </div>
  );
}

interface RowProps extends Pick<CurveFigureProps, 'isRevealed' | 'onWatch'> {
  lab: Lab;
  column: Column;
  cell: Cell;
  row: number;
}

function Row({ lab, column, cell, row, isRevealed, onWatch }: RowProps): ReactNode {
  const { variant, mean, mark, caveat, violations, isByDesign, run } = cell;
  const Box = onWatch && run ? 'button' : 'div';
  const [range, remarks] = [formatRange(lab, column.figure, cell), remarksOf(cell).join('. ')];
  return (
    <Box
      className={styles.row}
      data-mark={(isRevealed && mark !== null && !(mark === 'best' && caveat) && mark) || undefined}
      data-value={isRevealed && !Number.isNaN(mean) ? mean : undefined}
      title={
        isRevealed
          ? [variant.summary, range && `Range of the seeds: ${range}`, remarks].filter(Boolean).join('\n')
          : undefined
      }
      aria-description={Box === 'button' ? 'Watch its run' : undefined}
      onClick={run ? onWatch?.bind(null, column, cell) : undefined}
    >
      <LineKey row={row} />
      <b>{variant.title}</b>
      {isRevealed && (
        <>
          <span className={styles.mark} title={markText(cell)}>
            {mark === 'best' && <Check size={13} strokeWidth={3} aria-hidden="true" />} {mark}
          </span>
          <b className={styles.value}>
            {run ? formatCell(lab, column.figure, cell) : column.wanted.length > 0 ? '…' : '–'}
          </b>
          {remarks && <small data-warns={violations.length > 0 && !isByDesign}>{capitalised(remarks)}</small>}
        </>
      )}
    </Box>
  );
}

/** The plot for a screen reader. */
function SpokenTable({
  curvePlan: { plan, axis, figure },
  curve,
}: Pick<CurveFigureProps, 'curvePlan' | 'curve'>): ReactNode {
  return (
    <div className="visually-hidden">
      <table>
        <caption>{`${capitalised(figure.name)} over ${axis.name}`}</caption>
        <thead>
          <tr>
            {[capitalised(axis.name), ...rowsOf(plan.comparison).map(({ title }) => title)].map(
              (title, i) => (
                <th key={i} scope="col">
                  {title}
                </th>
              ),
            )}
          </tr>
        </thead>
        <tbody>
          {curve.points.map(({ value, column }) => (
            <tr key={value}>
              <th scope="row">
                {[formatNumber(axis.unit, value), column.notice].filter(Boolean).join('. ')}
              </th>
              {column.cells.map((cell) => (
                <td key={cell.variant.id}>
                  {column.held ? 'Not run' : spokenCell(plan.comparison.lab, figure, cell)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
