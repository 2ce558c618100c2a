/** The dialog in which the user reviews how a Mermaid flowchart was mapped to components before it is imported. */
import { useState } from 'react';
import { ARROW_CHOICES, BOX_CHOICES, type Choice, type Choices } from '../../../builder/mermaid/choices';
import { fromMermaid, type Imported } from '../../../builder/mermaid/from-mermaid';
import { HEADS, type Row } from '../../../builder/mermaid/rows';
import { announceOnMount } from '../../../ui/announce';
import { Button } from '../../../ui/button';
import { Dialog } from '../../../ui/dialog';
import { NumberInput } from '../../../ui/number-input';
import { kinds } from '../../state/kinds';
import styles from './guesses.module.css';
import { createSystem } from '../../state/own-system';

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
  const [{ choices, read: imported }, setImport] = useState({ choices: new Map() as Choices, read: guessed });
  const [errorMessage, setErrorMessage] = useState<string | null>(null);
  const choose = (key: string, choice: Choice): void => {
    const next = new Map(choices).set(key, { ...choices.get(key), ...choice });
    const reimported = fromMermaid(kinds, text, next);
    setErrorMessage(reimported.ok ? null : reimported.problem);
    if (reimported.ok) setImport({ choices: next, read: reimported.value });
  };
  // A row stays in its place while it is changed. New rows come last.
  const rowOrder = new Map(guessed.rows.map(({ key }, index) => [key, index]));
  const orderOf = ({ key }: Row): number => rowOrder.get(key) ?? rowOrder.size;
  return (
    <Dialog title="Check the guesses" onClose={onBack} isWide>
      <form
        className={styles.guesses}
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          if (errorMessage !== null) return;
          onDrawn();
          createSystem(imported.scenario);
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
            {imported.rows
              .toSorted((a, b) => orderOf(a) - orderOf(b))
              .map((row) => (
                <GuessRow
                  key={row.key}
                  row={row}
                  first={guessed.rows.at(orderOf(row))}
                  onChoose={(choice) => {
                    choose(row.key, choice);
                  }}
                />
              ))}
          </tbody>
        </table>
        <footer>
          {errorMessage === null ? (
            <p role="status" ref={announceOnMount}>
              {imported.notes.join(' ')}
            </p>
          ) : (
            <p role="alert">{errorMessage}</p>
          )}
          <Button look="primary" type="submit" disabled={errorMessage !== null} autoFocus>
            Draw it
          </Button>
        </footer>
      </form>
    </Dialog>
  );
}

function GuessRow({ row, first, onChoose }: { row: Row; first?: Row; onChoose: (choice: Choice) => void }) {
  const { yours: sourceLabel, is: componentId, count, because: reason, isArrow, isDoubtful } = row;
  const [typed, setTyped] = useState<number | null>(null);
  const member = [row, first].find((one) => one?.is === '');
  return (
    <tr data-doubtful={isDoubtful || undefined}>
      <th scope="row">
        {isDoubtful && (
          <span role="img" aria-label="Doubtful:">
            ?
          </span>
        )}
        {sourceLabel}
      </th>
      <td>
        <select
          aria-label={`What ${sourceLabel} becomes`}
          value={componentId}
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
          <NumberInput
            aria-label={`How many of ${sourceLabel}`}
            min={1}
            isWhole
            value={typed ?? count}
            onChange={(value) => {
              setTyped(value);
              onChoose({ count: value ?? undefined });
            }}
            onCommit={(value) => {
              if (value === count) setTyped(null);
            }}
          />
        )}
      </td>
      <td>{reason}</td>
    </tr>
  );
}
