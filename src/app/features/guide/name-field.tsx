/** The name field of the dialogs in which a student submits work. */
import { useState } from 'react';
import { NAME_LENGTH, oneLine } from '../../../scenario/formats/results/guide-result';
import { saveUserName, loadUserName } from './walks';

/** The name and timestamp for a result, and the input for the name. The name is remembered in the browser. */
export function useNameField() {
  const [typed, setTyped] = useState(() => loadUserName().slice(0, NAME_LENGTH));
  const [atSec] = useState(() => Math.floor(Date.now() / 1000));
  const field = (
    <label>
      Your name
      <input
        value={typed}
        autoComplete="name"
        maxLength={NAME_LENGTH}
        onChange={({ target }) => {
          setTyped(target.value);
          saveUserName(target.value);
        }}
      />
    </label>
  );
  return { name: oneLine(typed), atSec, field };
}
