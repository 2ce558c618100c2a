/** What happens in a situation, with its numbers. */
import { TriangleAlert } from 'lucide-react';
import { Fragment, useState, type ReactNode } from 'react';
import type { ComparedSituation } from '../../../compare/shared/comparison';
import type { Column } from '../../../compare/shared/matrix';
import { PLACEHOLDER } from '../../../scenario/lab/situation-template';
import { Button } from '../../../ui/button';
import styles from './headings.module.css';
import { keepUnitsAttached } from './keep-units-attached';
import { NumberField, NumberText } from './number-field';

interface CaptionProps {
  situation: ComparedSituation;
  isEditable?: boolean;
  /** The numbers that the caption does not name follow it. */
  hasAllNumbers?: boolean;
}

export function Caption({
  situation: { caption, numbers },
  isEditable,
  hasAllNumbers,
}: CaptionProps): ReactNode {
  const [problem, setProblem] = useState<string | null>(null);
  const others = hasAllNumbers ? numbers.filter(({ id }) => !caption.includes(`{${id}}`)) : [];
  const clauses = [...caption.split('; '), ...others.map(({ id, name }) => `${name} {${id}}`)];
  const draw = (part: string, index: number): ReactNode => {
    const number = index % 2 === 1 ? numbers.find(({ id }) => id === part) : undefined;
    if (!number) return keepUnitsAttached(part);
    return isEditable ? (
      <NumberField key={part} number={number} onProblem={setProblem} />
    ) : (
      <NumberText key={part} number={number} />
    );
  };
  return (
    <>
      {numbers.length === 0
        ? draw(caption, 0)
        : clauses.map((clause, index) => (
            <Fragment key={index}>
              <span className={styles.clause}>
                {clause.split(PLACEHOLDER).map(draw)}
                {index < clauses.length - 1 && <span className={styles.semicolon}>;</span>}
              </span>{' '}
            </Fragment>
          ))}
      {problem !== null && (
        <span role="alert" className={styles.problem}>
          {problem}
        </span>
      )}
    </>
  );
}

/** @param onConfirm starts runs that wait because they take long */
export function ColumnNotice({
  column: { notice, held },
  onConfirm,
}: {
  column: Column;
  onConfirm?: () => void;
}): ReactNode {
  return (
    notice !== null && (
      <span className={styles.notice} data-notice>
        <TriangleAlert size={12} role="img" aria-label="Notice:" /> {notice}{' '}
        {held?.isRefused === false && onConfirm && (
          <Button size="small" onClick={onConfirm}>
            Run anyway
          </Button>
        )}
      </span>
    )
  );
}
