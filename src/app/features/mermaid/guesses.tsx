/** The dialog in which the user reviews how a Mermaid flowchart was mapped to components before it is imported. */
import { useState } from 'react';
import { ARROW_CHOICES, BOX_CHOICES, type Choice, type Choices } from '../../../builder/mermaid/choices';
import { fromMermaid, type Imported } from '../../../builder/mermaid/from-mermaid';
import { HEADS, type Row } from '../../../builder/mermaid/rows';
import { Button } from '../../../ui/button';
import { Dialog } from '../../../ui/dialog';
import { kinds } from '../../state/kinds';
import styles from './guesses.module.css';
import { openSystem } from '../../state/own-system';

interface Props {
  text: string;
  /** The result of importing the text before any correction by the user. */
  guessed: Imported;
  onBack: () => void;
  /** Called when the user accepts the guesses, just before the system opens. */
  onDrawn: () => void;
}

/** Shows what each box of a flowchart becomes, and draws it once the user agrees. */
export function Guesses({ text, guessed, onBack, onDrawn }: Props) {
  const [{ choices, read }, setReading] = useState({ choices: new Map() as Choices, read: guessed });
  const [problem, setProblem] = useState<string | null>(null);
  const choose = (key: string, choice: Choice): void => {
    const next = new Map(choices).set(key, { ...choices.get(key), ...choice });
    const again = fromMermaid(kinds, text, next);
    setProblem(again.ok ? null : again.problem);
    if (again.ok) setReading({ choices: next, read: again.value });
  };
  // A row stays in its place while it is changed. New rows come last.
  const places = new Map(guessed.rows.map(({ key }, place) => [key, place]));
  const placeOf = ({ key }: Row): number => places.get(key) ?? places.size;
  return (
    <Dialog title="Check the guesses" onClose={onBack} isWide>
      <form
        className={styles.guesses}
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          if (problem !== null) return;
          onDrawn();
          openSystem(read.scenario, { isEditing: true });
        }}
      >
        <p>You can change each row. Doubtful rows come first, and have a question mark.</p>
        <table>
          <thead>
            <tr>
              {HEADS.map((head) => (
                <th key={head} scope="col">
                  {head}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {read.rows
              .toSorted((a, b) => placeOf(a) - placeOf(b))
              .map((row) => (
                <GuessRow
                  key={row.key}
                  row={row}
                  first={guessed.rows.at(placeOf(row))}
                  onChoose={(choice) => {
                    choose(row.key, choice);
                  }}
                />
              ))}
          </tbody>
        </table>
        <footer>
          {problem === null ? <p role="status">{read.notes.join(' ')}</p> : <p role="alert">{problem}</p>}
          <Button look="primary" type="submit" disabled={problem !== null} autoFocus>
            Draw it
          </Button>
        </footer>
      </form>
    </Dialog>
  );
}

function GuessRow({ row, first, onChoose }: { row: Row; first?: Row; onChoose: (choice: Choice) => void }) {
  const { yours, is, count, because, isArrow, isDoubtful } = row;
  const [typed, setTyped] = useState<string | null>(null);
  const member = [row, first].find((one) => one?.is === '');
  return (
    <tr data-doubtful={isDoubtful || undefined}>
      <th scope="row">
        {isDoubtful && (
          <span role="img" aria-label="Doubtful:">
            ?
          </span>
        )}
        {yours}
      </th>
      <td>
        <select
          aria-label={`What ${yours} becomes`}
          value={is}
          onChange={({ target }) => {
            onChoose({ is: target.value || undefined });
          }}
        >
          {member && <option value="">{member.becomes}</option>}
          {[...(isArrow ? ARROW_CHOICES : BOX_CHOICES)].map(([id, title]) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
        </select>
      </td>
      <td>
        {count !== undefined && (
          <input
            aria-label={`How many of ${yours}`}
            type="number"
            min={1}
            value={typed ?? count}
            onChange={({ target }) => {
              setTyped(target.value);
              onChoose({ count: target.value === '' ? undefined : Number(target.value) });
            }}
            onBlur={() => {
              if (typed === '' || Number(typed) === count) setTyped(null);
            }}
          />
        )}
      </td>
      <td>{because}</td>
    </tr>
  );
}
