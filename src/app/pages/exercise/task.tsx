/** The text beside the editor: the task, the message formats, the hints and the API reference. */
import { useState, type MouseEvent } from 'react';
import { Link } from 'wouter';
import type { Exercise } from '../../../exercises/shared/list';
import { announceOnMount } from '../../../ui/announce';
import { Button } from '../../../ui/button';
import { labTitle } from '../../features/share/title';
import { API } from './api';
import { withNonBreakingSpaces } from './check-text';

/** Renders text between backticks as code. */
function Prose({ text }: { text: string }) {
  return text
    .split('`')
    .map((segment, i) => (i % 2 === 0 ? withNonBreakingSpaces(segment) : <code key={i}>{segment}</code>));
}

export function Task({ exercise: { task, lab, paper } }: { exercise: Exercise }) {
  return (
    <>
      {task.split('\n\n').map((text, i) => (
        <p key={text} className={i === 0 ? 'code-goal' : 'code-rule'}>
          <Prose text={text} />
        </p>
      ))}
      <p>
        The lab on this idea: <Link href={`/${lab}`}>{labTitle(lab)}</Link>
        {paper && (
          <>
            {' '}
            ·{' '}
            <a href={paper.url} target="_blank" rel="noreferrer">
              {paper.title}
            </a>
          </>
        )}
      </p>
    </>
  );
}

/** The list opens below the lower edge of a task that scrolls. */
function revealList({ currentTarget }: MouseEvent): void {
  requestAnimationFrame(() => currentTarget.parentElement?.scrollIntoView({ block: 'nearest' }));
}

/** A list that the task has no room for starts closed, so that no example is cut off. */
function closeIfClipped(list: HTMLDetailsElement | null): void {
  const task = list?.parentElement;
  if (list && task && task.scrollHeight > task.clientHeight + 1) list.open = false;
}

export function Messages({ exercise: { messages }, isOpen }: { exercise: Exercise; isOpen: boolean }) {
  return (
    <details ref={closeIfClipped} open={isOpen}>
      <summary onClick={revealList}>Messages and responses</summary>
      <ul>
        {messages.map(({ ask, answer, note = '' }) => (
          <li key={ask}>
            <code>{ask}</code> <code>→ {answer}</code>{' '}
            <span>
              <Prose text={note} />
            </span>
          </li>
        ))}
      </ul>
    </details>
  );
}

export function Hints({ exercise: { hints } }: { exercise: Exercise }) {
  const [hintCount, setHintCount] = useState(1);
  return (
    <>
      {hints.slice(0, hintCount).map((text, i) => (
        <p key={text} role="status" ref={announceOnMount}>
          <b>Hint {i + 1}.</b> <Prose text={text} />
        </p>
      ))}
      {hintCount < hints.length && (
        <p>
          <Button
            size="small"
            onClick={() => {
              setHintCount(hintCount + 1);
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
