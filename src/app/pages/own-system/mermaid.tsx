/** The dialog that imports a system from a Mermaid flowchart. */
import { useState } from 'react';
import { fromMermaid, type Imported } from '../../../builder/mermaid/from-mermaid';
import { Button } from '../../../ui/button';
import { Dialog } from '../../../ui/dialog';
import { kinds } from '../../state/kinds';
import { useTypedText } from '../../state/storage/typed';
import { Guesses } from '../../features/mermaid/guesses';
import styles from './own.module.css';

const EXAMPLE = `flowchart LR
  users --> lb[Load balancer] --> api[API x3]
  api --> cache[(Redis)] & db[(Orders)]`;

/** Asks for a flowchart, shows which component was guessed for each box, and opens the result as a new system. */
export function FromMermaid({ onClose }: { onClose: () => void }) {
  const [text, setText] = useTypedText('mermaid', 'flowchart');
  const [problem, setProblem] = useState<string | null>(null);
  const [guessed, setGuessed] = useState<Imported | null>(null);
  const flowchart = text.trim() === '' ? EXAMPLE : text;
  if (guessed)
    return (
      <Guesses
        text={flowchart}
        guessed={guessed}
        onBack={() => {
          setGuessed(null);
        }}
        onDrawn={() => {
          setText('');
          onClose();
        }}
      />
    );
  return (
    <Dialog title="Start from a Mermaid flowchart" onClose={onClose}>
      <form
        className={styles.mermaid}
        onSubmit={(event) => {
          event.preventDefault();
          const read = fromMermaid(kinds, flowchart);
          setProblem(read.ok ? null : read.problem);
          if (read.ok) setGuessed(read.value);
        }}
      >
        <p>
          Paste a flowchart, an <i>architecture</i> diagram or a page of Markdown. Words such as <i>queue</i>{' '}
          or <i>Postgres</i>, shapes and arrows say what a box is. You see the guesses before anything is
          drawn.
        </p>
        <textarea
          aria-label="Flowchart"
          data-autofocus
          rows={10}
          wrap="off"
          spellCheck={false}
          placeholder={EXAMPLE}
          value={text}
          onChange={({ target }) => {
            setText(target.value);
          }}
        />
        {problem !== null && <p role="alert">{problem}</p>}
        <Button look="primary" type="submit">
          {text.trim() === '' ? 'Read this example' : 'Read it'}
        </Button>
      </form>
    </Dialog>
  );
}
