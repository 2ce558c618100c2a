/** The editor for a raw HTTP request and the parts of its bearer token. */
import { useState } from 'react';
import type { ExchangePicture } from '../../../nodes/display/view';
import { Button } from '../../../ui/button';
import { useLab } from '../../state/run/store';
import { saveTyped, useTyped } from '../../state/storage/typed';
import { toInputLine, MAX_REQUEST_LENGTH, findBearerToken, withToken } from './draft';
import styles from './exchange.module.css';

const TOKEN_PARTS = [
  ['header', 'Token header'],
  ['claims', 'Token claims'],
  ['signature', 'Signature'],
] as const;

/** Until the user edits it, the text tracks the selected example, whose token may be renewed during the run. */
export function Editor({
  picture: { examples, note },
  onSend,
}: {
  picture: ExchangePicture;
  onSend: (line: string) => void;
}) {
  const [title, setTitle] = useState('');
  const labId = useLab((state) => state.labId);
  const edited = useTyped('http-request')[labId] ?? null;
  const setEdited = (text: string | null): void => {
    saveTyped('http-request', { [labId]: text ?? undefined });
  };
  const example = examples.find((one) => one.title === title) ?? examples[0] ?? { title: '', text: '' };
  const draft = edited ?? example.text;
  const line = toInputLine(draft);
  const token = findBearerToken(draft);
  const isTooLong = line.length > MAX_REQUEST_LENGTH;
  const tooLongMessage = `A request has at most ${MAX_REQUEST_LENGTH} characters.`;
  return (
    <>
      <label className={styles.field}>
        Example
        <select
          value={edited === null ? example.title : ''}
          onChange={({ target }) => {
            setTitle(target.value);
            setEdited(null);
          }}
        >
          {edited !== null && <option value="">Your own</option>}
          {examples.map((one) => (
            <option key={one.title}>{one.title}</option>
          ))}
        </select>
      </label>
      <textarea
        className={styles.rawMessage}
        aria-label="Your request"
        rows={4}
        maxLength={5 * MAX_REQUEST_LENGTH}
        spellCheck={false}
        autoCapitalize="off"
        value={draft}
        onChange={({ target }) => {
          setEdited(target.value);
        }}
      />
      {token &&
        TOKEN_PARTS.map(([part, label]) => (
          <label key={part} className={styles.field}>
            {label}
            <textarea
              rows={part === 'claims' ? 3 : 1}
              maxLength={MAX_REQUEST_LENGTH}
              spellCheck={false}
              autoCapitalize="off"
              value={token[part]}
              onChange={({ target }) => {
                setEdited(withToken(draft, { ...token, [part]: target.value }));
              }}
            />
          </label>
        ))}
      <div className={styles.send}>
        <Button
          look="primary"
          refusal={line === '' ? 'Write a request first.' : isTooLong ? tooLongMessage : null}
          onClick={() => {
            onSend(line);
          }}
        >
          Send
        </Button>
        <span data-tone={isTooLong ? 'bad' : undefined}>
          {line.length} of {MAX_REQUEST_LENGTH} characters
        </span>
      </div>
      {note !== '' && <p>{note}</p>}
    </>
  );
}
