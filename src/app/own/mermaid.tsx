import { useState } from 'react';
import { Button } from '../../ui/button';
import { Dialog } from '../../ui/dialog';
import { openMermaid } from './mermaid-files';
import styles from './own.module.css';

const EXAMPLE = `flowchart LR
  users --> lb[Load balancer] --> api[API x3]
  api --> cache[(Redis)] & db[(Orders)]`;

/** Asks for a flowchart, and opens it as a new system. */
export function FromMermaid({ onClose }: { onClose: () => void }) {
  const [text, setText] = useState('');
  const [problem, setProblem] = useState<string | null>(null);
  return (
    <Dialog title="Start from a Mermaid flowchart" onClose={onClose}>
      <form
        className={styles.mermaid}
        onSubmit={(event) => {
          event.preventDefault();
          const refusal = openMermaid(text.trim() === '' ? EXAMPLE : text);
          setProblem(refusal);
          if (refusal === null) onClose();
        }}
      >
        <p>
          Words such as <i>cache</i>, <i>queue</i> or <i>Postgres</i> say which part a box is.
        </p>
        <textarea
          aria-label="Flowchart"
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
          {text.trim() === '' ? 'Draw this example' : 'Draw it'}
        </Button>
      </form>
    </Dialog>
  );
}
