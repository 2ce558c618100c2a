/** The table of a class's results for one assignment: a row for each student, and a column for each question. */
import { Check, FileDown, Minus, X } from 'lucide-react';
import { useState } from 'react';
import { csvOfTables, type Cell, type Row } from '../../../scenario/formats/results/class-table';
import { nameFor } from '../../../scenario/formats/file-names';
import { dateWords } from '../../../scenario/formats/results/guide-result';
import { counted } from '../../../scenario/text/wording';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { saveBlob } from '../../../ui/save-file';
import styles from './class.module.css';
import type { ShownTable } from './use-grading';

const ICONS = { good: Check, bad: X, skipped: Minus };
const OUTCOME_LABELS = { good: 'One point', bad: 'No point', skipped: 'Left out' };

export function Table({ table, shown = table }: ShownTable) {
  const { title, columns, rows, students, findings, remarks } = shown;
  /** The sort order: by the column with this index, by total `points`, or by name (null). */
  const [order, setOrder] = useState<number | 'points' | null>(null);
  const sortValue = (row: Row): number =>
    order === null
      ? 0
      : order === 'points'
        ? row.points
        : Number(!row.isReplaced && row.cells[order]?.outcome === 'good');
  const sortButton = (by: typeof order, label: string) => (
    <button
      type="button"
      title="Sort by this column"
      onClick={() => {
        setOrder(by);
      }}
    >
      {label}
      <span aria-hidden="true">{order === by && ' ↓'}</span>
    </button>
  );
  const save = (): void => {
    saveBlob(
      new Blob([csvOfTables([table])], { type: 'text/csv' }),
      `${nameFor(title) || 'class'}.results.csv`,
    );
  };
  const mean = columns.reduce((sum, { good }) => sum + good, 0) / students;
  return (
    <section className={styles.results} aria-label={`Results of ${title}`}>
      <div className={styles.row}>
        <h2>
          {title} <span>{counted(students, 'student')}</span>
        </h2>
        <Button look="primary" onClick={save}>
          <FileDown size={14} aria-hidden="true" /> Save as CSV
        </Button>
      </div>
      {findings.map((finding, i) => (
        <p key={i} className={styles.finding}>
          {finding}
        </p>
      ))}
      {remarks.length > 0 && <p>{remarks.join(' ')}</p>}
      <div className={styles.tableScroller} tabIndex={0} role="group" aria-label={`Table of ${title}`}>
        <table>
          <thead>
            <tr>
              <th scope="col">{sortButton(null, 'Student')}</th>
              <th scope="col">{sortButton('points', 'Points')}</th>
              {columns.map(({ label, says, right }, i) => (
                <th key={i} scope="col" className={styles.questionHead}>
                  {sortButton(i, label)}
                  <span>{says}</span>
                  {right !== '' && <small>Right answer: {right}</small>}
                </th>
              ))}
              <th scope="col">Date</th>
            </tr>
            <tr className={styles.totals}>
              <th scope="row">Whole class</th>
              <td>mean {mean.toFixed(1)}</td>
              {columns.map(({ kind, good }, i) => (
                <td key={i}>
                  {good} of {students}{' '}
                  {{ Question: 'right', Task: 'done', Goal: 'met it', 'On call': 'ended it' }[kind]}
                </td>
              ))}
              <td />
            </tr>
          </thead>
          <tbody>
            {rows
              .toSorted((a, b) => sortValue(b) - sortValue(a))
              .map((row) => (
                <StudentRow key={rows.indexOf(row)} row={row} />
              ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}

function StudentRow({ row: { name, atSec, place, path, points, cells, isReplaced } }: { row: Row }) {
  const nameElement = <bdi>{name || 'No name'}</bdi>;
  return (
    <tr className={classes(isReplaced && styles.replaced)}>
      <th scope="row">
        {path === null ? (
          nameElement
        ) : (
          <a href={`#${path}`} target="_blank" rel="noreferrer" title="Open this result in a new tab">
            {nameElement}
          </a>
        )}
        {name === '' && <small>{place}</small>}
        {isReplaced && <small>earlier result, not counted</small>}
      </th>
      <td className={styles.short}>
        {points} of {cells.length}
      </td>
      {cells.map((cell, i) => (
        <ResultCell key={i} cell={cell} />
      ))}
      <td className={styles.short}>{atSec === null ? '–' : dateWords(atSec)}</td>
    </tr>
  );
}

function ResultCell({ cell: { outcome, says, knobs } }: { cell: Cell }) {
  const Icon = ICONS[outcome];
  return (
    <td>
      <span className={classes(styles.outcome, outcome !== 'skipped' && styles[outcome])}>
        <Icon size={16} role="img" aria-label={OUTCOME_LABELS[outcome]} /> {says}
      </span>
      {knobs !== '' && <small>{knobs}</small>}
    </td>
  );
}
