/** The headings of the matrix's columns. */
import type { ReactNode } from 'react';
import type { Column } from '../../../../compare/shared/matrix';
import { capitalised, directionOf, figureHeading } from '../../../../compare/shared/text';
import type { SituationFigure } from '../../../../scenario/lab/situations';
import styles from './headings.module.css';

interface SituationHeadingProps {
  column: Column;
  /** The figures from which the user may choose. */
  figures?: readonly SituationFigure[];
  onOpen?: () => void;
  onFigure?: (name: string) => void;
}

/** Keeps the dot with the figure's name, and its direction on one line. */
function unbroken(heading: string): string {
  return heading.replace(/ · (\w+) is better$/, '\u00a0· $1\u00a0is\u00a0better');
}

/** Ends a line of a heading for a screen reader, which would run it into the next. */
export function Pause(): ReactNode {
  return <span className="visually-hidden">.</span>;
}

export function SituationHeading({
  column,
  figures = [],
  onOpen,
  onFigure,
}: SituationHeadingProps): ReactNode {
  const { situation, summary, figure } = column;
  const hasChoice = figures.length > 1;
  const Box = onOpen ? 'button' : 'span';
  return (
    <div className={styles.situation}>
      <Box className={styles.heading} title={onOpen && 'Show all its figures'} onClick={onOpen}>
        <b>
          {situation.title}
          <Pause />
        </b>{' '}
        <span>
          {summary.replace(/(?<=\d) (?=[%×]|m?s\b|req)/g, '\u00a0')}
          <Pause />
        </span>{' '}
        {!hasChoice && <span className={styles.figure}>{unbroken(figureHeading(figure))}</span>}
      </Box>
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
    <span className={styles.heading}>
      <b>
        {capitalised(figure.name)}
        <span className="visually-hidden">{` in “${situation.title}”.`}</span>
      </b>{' '}
      <span className={styles.figure}>{directionOf(figure)}</span>
    </span>
  );
}
