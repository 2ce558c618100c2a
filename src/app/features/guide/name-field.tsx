import { useState } from 'react';
import { NAME_LENGTH, oneLine } from '../../../scenario/guide-result';
import { keepName, keptName } from './walks';

/** The name and the date under a result, and the field that asks for the name. The browser keeps it. */
export function useNameField() {
  const [typed, setTyped] = useState(() => keptName().slice(0, NAME_LENGTH));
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
          keepName(target.value);
        }}
      />
    </label>
  );
  return { name: oneLine(typed), atSec, field };
}
