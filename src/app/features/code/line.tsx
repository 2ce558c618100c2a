/** One line of the listing, with its values and the state that it changed. */
import { Fragment, memo } from 'react';
import type { CodeLine } from '../../../scenario/lab/story';
import { classes } from '../../../ui/classes';
import { cssPercent } from '../../../drawing/text/format';
import { spokenLine, type PanelLine, type Remark } from './lines';
import styles from './listing.module.css';
import { DECIDED_TAG, measureRemark, piecesOf, rowsOf, type Row, type ValueLabel } from './rows';

interface LineProps {
  id: string;
  line: PanelLine;
  tokens: CodeLine;
  columns: number;
  /** The arrow keys have led here. */
  isActive: boolean;
}

export const Line = memo(function Line({ id, line, tokens, columns, isActive }: LineProps) {
  const { number, text, tone, remark, changes } = line;
  if (text.trim() === '') return <div className={styles.blank} />;
  return (
    <div
      id={id}
      role="option"
      aria-selected={isActive}
      aria-label={spokenLine(line)}
      className={classes(styles.line, remark?.share !== undefined && styles.condition)}
      data-line={number}
      data-tone={tone}
    >
      <span className={styles.number} data-number title={`Go to the next event that runs line ${number}`}>
        <span>{number}</span>
      </span>
      <code>
        {rowsOf(line, columns).map((row, index) => (
          <span key={index} className={classes(styles.row, !row.code && styles.values)}>
            <span>{row.code ? <Code line={line} tokens={tokens} {...row.code} /> : <Labels {...row} />}</span>
            {row.hasRemark && remark && <RemarkText remark={remark} columns={columns} />}
          </span>
        ))}
        {changes.length > 0 && (
          <span
            data-changes
            className={styles.changes}
            style={{ paddingLeft: `${Math.min(text.search(/\S/), 6)}ch` }}
          >
            {changes.map((change, index) => (
              <span key={index}>{change}</span>
            ))}
          </span>
        )}
      </code>
    </div>
  );
});

function Code({
  line,
  tokens,
  from,
  to,
  indent,
}: Pick<LineProps, 'line' | 'tokens'> & NonNullable<Row['code']>) {
  if (line.tone === 'dim') return ' '.repeat(indent) + line.text.slice(from, to);
  return (
    <>
      {' '.repeat(indent)}
      {piecesOf(tokens, line, { from, to }).map(({ text, kind, isSkipped, isOperand }, index) => (
        <span
          key={index}
          className={classes(isOperand && styles.operand, isSkipped && styles.skipped)}
          data-token={isSkipped ? undefined : kind}
        >
          {text}
        </span>
      ))}
    </>
  );
}

function Labels({ labels }: Pick<Row, 'labels'>) {
  const ends = [0, ...labels.map(({ column, earlier, last }) => column + earlier.length + last.length)];
  return labels.map((label, index) => (
    <Fragment key={index}>
      {' '.repeat(label.column - (ends[index] ?? 0))}
      <Value {...label} />
    </Fragment>
  ));
}

function Value({ earlier, last, title }: ValueLabel) {
  return (
    <span title={title === last ? undefined : title}>
      {earlier}
      <b>{last}</b>
    </span>
  );
}

function RemarkText({ remark, columns }: { remark: Remark; columns: number }) {
  const { count, share, values, isTagged } = remark;
  return (
    <span className={styles.remark}>
      {isTagged && <span className={styles.tag}>{DECIDED_TAG}</span>}
      {count !== '' && (
        <span
          className={classes(share !== undefined && styles.ratio)}
          style={{ ['--share' as string]: cssPercent(share ?? 0) }}
        >
          {values.length > 0 ? `${count}:` : count}
        </span>
      )}
      {values.length > 0 && <Value {...measureRemark(remark, columns).result} />}
    </span>
  );
}
