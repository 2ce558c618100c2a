/** The words beside the editor. */
import { useState } from 'react';
import { Link } from 'wouter';
import type { Exercise } from '../../exercises/list';
import { Button } from '../../ui/button';
import { labTitle } from '../share/title';
import { API } from './api';

/** Code stands between backticks. */
function Prose({ text }: { text: string }) {
  return text.split('`').map((piece, i) => (i % 2 === 0 ? piece : <code key={i}>{piece}</code>));
}

export function Task({ exercise: { task, messages, lab } }: { exercise: Exercise }) {
  return (
    <>
      {task.split('\n\n').map((text) => (
        <p key={text}>
          <Prose text={text} />
        </p>
      ))}
      <table>
        <thead>
          <tr>
            <th>Message</th>
            <th>Answer</th>
          </tr>
        </thead>
        <tbody>
          {messages.map(({ ask, answer, note = '' }) => (
            <tr key={ask}>
              <td>
                <code>{ask}</code>
              </td>
              <td>
                <code>{answer}</code> <Prose text={note} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        The lab on this idea: <Link href={`/${lab}`}>{labTitle(lab)}</Link>
      </p>
    </>
  );
}

export function Hints({ exercise: { hints } }: { exercise: Exercise }) {
  const [shown, setShown] = useState(1);
  return (
    <>
      {hints.slice(0, shown).map((text, i) => (
        <p key={text} role="status">
          <b>Hint {i + 1}.</b> <Prose text={text} />
        </p>
      ))}
      {shown < hints.length && (
        <p>
          <Button
            size="small"
            onClick={() => {
              setShown(shown + 1);
            }}
          >
            Another hint
          </Button>
        </p>
      )}
    </>
  );
}

export function Api() {
  return (
    <>
      <p>Every node runs your file from its first line, also after a crash. There are no imports.</p>
      <dl>
        {API.map(([name, parameters, says]) => (
          <div key={name}>
            <dt>
              <code>
                <b>{name}</b>
                {parameters}
              </code>
            </dt>
            <dd>
              <Prose text={says} />
            </dd>
          </div>
        ))}
      </dl>
    </>
  );
}
