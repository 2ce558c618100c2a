/** The column picker for a list of cache keys that was given as a table. */
import { Button } from '../../../ui/button';
import { startRace, type TabularList } from './key-race';
import styles from './race.module.css';
import { columnChoices } from './words';

/** Shows which column of a list holds the keys, and lets the user change it. When this is unclear, it asks. */
export function ColumnChoice({ list }: { list: TabularList }) {
  const { title, from, rules, columns } = list;
  const choices = columnChoices(columns);
  const choose = (place: number): void => void startRace(title, from, rules, place);
  if (columns.keys === null) {
    const question = `Which column of ${title} holds the keys?`;
    return (
      <div className={styles.question} role="group" aria-label={question}>
        <p>{question}</p>
        {choices.map(({ place, words }) => (
          <Button
            key={place}
            size="small"
            onClick={() => {
              choose(place);
            }}
          >
            {words}
          </Button>
        ))}
      </div>
    );
  }
  return (
    <label className={styles.columns}>
      <span className={styles.label}>Keys of {title}</span>
      <select
        value={columns.keys}
        onChange={({ target }) => {
          choose(Number(target.value));
        }}
      >
        {choices.map(({ place, words }) => (
          <option key={place} value={place}>
            {words}
          </option>
        ))}
      </select>
    </label>
  );
}
