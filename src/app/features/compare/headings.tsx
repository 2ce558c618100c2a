/** The headings of the matrix's columns. */
import { ChartSpline, ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { isLatency } from '../../../compare/shared/figures';
import type { Column } from '../../../compare/shared/matrix';
import { capitalised, directionOf, figureHeading } from '../../../compare/shared/figure-text';
import type { SituationFigure } from '../../../scenario/lab/situations';
import { Caption, ColumnNotice } from './caption';
import { opensAtCurve } from './choices';
import styles from './headings.module.css';

interface SituationHeadingProps {
  column: Column;
  /** The figures from which the user may choose. */
  figures?: readonly SituationFigure[];
  /** Its numbers are fields. */
  isEditable?: boolean;
  onOpen?: () => void;
  onConfirm?: () => void;
  onFigure?: (name: string) => void;
}

const REAL_HELP = 'Messages take as long as on a real network. The diagram has the demo network.';
const SLOWED_HELP =
  'Messages take long enough to be seen, which adds to every time. Settings has real distances.';

/** Keeps the dot with the figure's name, and its direction on one line. */
function unbroken(heading: string): string {
  return heading.replace(/ · (\w+) is better$/, '\u00a0· $1\u00a0is\u00a0better');
}

/** Ends a line of a heading for a screen reader, which would run it into the next. */
export function Pause(): ReactNode {
  return <span className="visually-hidden">.</span>;
}

/** The demo network needs a word only where the column shows a time, in a lab that has real distances too. */
export function Distances({ column: { situation, figure } }: { column: Column }): ReactNode {
  const isReal = situation.distances === 'real';
  const showsTime =
    isLatency(figure) || (figure === situation.figure && situation.beside && isLatency(situation.beside));
  if (!isReal && !(showsTime && situation.numbers.length > 0)) return null;
  return (
    <small title={isReal ? REAL_HELP : SLOWED_HELP}>
      {isReal ? 'real distances' : 'demo network'}
      <Pause />
    </small>
  );
}

export function SituationHeading({
  column,
  figures = [],
  isEditable,
  onOpen,
  onConfirm,
  onFigure,
}: SituationHeadingProps): ReactNode {
  const { situation, figure } = column;
  const hasChoice = figures.length > 1;
  const Box = onOpen ? 'button' : 'span';
  return (
    <div className={styles.situation}>
      <span className={styles.titleLine}>
        <Box
          className={styles.title}
          title={
            onOpen &&
            (opensAtCurve(situation)
              ? 'Show where the answer changes'
              : 'Show all its figures and assumptions')
          }
          onClick={onOpen}
        >
          {situation.title}
          <Pause />
          {onOpen && (
            <span className={styles.opens} aria-hidden="true">
              {opensAtCurve(situation) ? (
                <>
                  <ChartSpline size={14} /> <span className={styles.opensLabel}>Curve</span>
                </>
              ) : (
                <ChevronRight size={14} />
              )}
            </span>
          )}
        </Box>{' '}
        <Distances column={column} />
      </span>{' '}
      <span className={styles.caption}>
        <Caption {...{ situation, isEditable }} />
        <Pause />
      </span>{' '}
      <ColumnNotice {...{ column, onConfirm }} />{' '}
      {!hasChoice && <span className={styles.figure}>{unbroken(figureHeading(figure))}</span>}
      {hasChoice && (
        <select
          className={styles.choice}
          aria-label="Figure"
          title={figureHeading(figure)}
          value={figure.name}
          onChange={({ target }) => {
            onFigure?.(target.value);
          }}
        >
          {figures.map((one) => (
            <option key={one.name} value={one.name}>
              {figureHeading(one)}
            </option>
          ))}
        </select>
      )}
    </div>
  );
}

export function FigureHeading({ column: { figure, situation } }: { column: Column }): ReactNode {
  return (
    <span className={styles.situation}>
      <b className={styles.title}>
        {capitalised(figure.name)}
        <span className="visually-hidden">{` in “${situation.title}”.`}</span>
      </b>{' '}
      <span className={styles.figure}>{directionOf(figure)}</span>
    </span>
  );
}
