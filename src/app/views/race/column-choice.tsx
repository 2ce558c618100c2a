/** The column picker for a list of cache keys that was given as a table. */
import { Button } from '../../../ui/button';
import { startRace, type TabularList } from './key-race';
import styles from './race.module.css';
import { columnChoices } from './format';

/** Shows which column of a list holds the keys, and lets the user change it. When this is unclear, it asks. */
export function ColumnChoice({ list }: { list: TabularList }) {
  const { title, from, rules, columns } = list;
  const choices = columnChoices(columns);
  const choose = (columnIndex: number): void => void startRace(title, from, rules, columnIndex);
  if (columns.keys === null) {
    const question = `Which column of ${title} holds the keys?`;
    return (
      <div className={styles.question} role="group" aria-label={question}>
        <p>{question}</p>
        {choices.map(({ index: columnIndex, words: label }) => (
          <Button
            key={columnIndex}
            size="small"
            onClick={() => {
              choose(columnIndex);
            }}
          >
            {label}
          </Button>
        ))}
      </div>
    );
  }
  const taken = columns.all.find((_, index) => index === columns.keys);
  return (
    <>
      <label className={styles.columns}>
        <span className={styles.label}>Keys of {title}</span>
        <select
          value={columns.keys}
          onChange={({ target }) => {
            choose(Number(target.value));
          }}
        >
          {choices.map(({ index: columnIndex, words: label }) => (
            <option key={columnIndex} value={columnIndex}>
              {label}
            </option>
          ))}
        </select>
      </label>
      {columns.alternative !== undefined && (
        <p className={styles.problems} role="alert">
          {taken ? `The keys were taken from “${taken.title}”` : 'Whole lines were taken as keys'}, but they
          could be in “{columns.all[columns.alternative]?.title}”: check the values in the menu, and choose
          the right column.
        </p>
      )}
    </>
  );
}
