import { useMemo, useState } from 'react';
import { resultPath } from '../../challenges/result';
import type { Challenge } from '../../challenges/types';
import { NAME_LENGTH, oneLine } from '../../scenario/guide-result';
import type { Scenario } from '../../scenario/types';
import { Button } from '../../ui/button';
import { Dialog } from '../../ui/dialog';
import { CopyButton } from '../guide/copy-button';
import styles from '../guide/dialogs.module.css';
import { keepName, keptName } from '../guide/walks';
import { saveAsFile } from '../share/actions';
import { LINK_CHARS } from '../share/link';
import { useLink } from './use-link';

interface Props {
  challenge: Challenge;
  design: Scenario;
}

export function HandIn(props: Props) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button
        onClick={() => {
          setOpen(true);
        }}
      >
        Hand in or share…
      </Button>
      {isOpen && (
        <Dialog
          title="Hand in your design"
          onClose={() => {
            setOpen(false);
          }}
        >
          <Form {...props} />
        </Dialog>
      )}
    </>
  );
}

function Form({ challenge, design }: Props) {
  const [typed, setTyped] = useState(() => keptName().slice(0, NAME_LENGTH));
  const [atSec] = useState(() => Math.floor(Date.now() / 1000));
  const name = oneLine(typed);
  const link = useLink(
    useMemo(() => resultPath(challenge, { name, atSec, design }), [challenge, name, atSec, design]),
  );
  return (
    <div className={styles.parts}>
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
      <div className={styles.buttons}>
        <CopyButton
          look="primary"
          text={link ?? ''}
          refusal={name === '' ? 'Type your name first.' : link ? null : 'One moment.'}
        >
          Copy as link
        </CopyButton>
        <Button
          onClick={() => {
            saveAsFile(design);
          }}
        >
          Save the design as a file
        </Button>
      </div>
      <p className={styles.hint}>
        Send the link to your teacher or a friend. It holds your name, the date and your design, which is
        checked again there. This page sends nothing.
        {(link?.length ?? 0) > LINK_CHARS && ' Some chats cut a link of this length: send it by mail.'}
      </p>
    </div>
  );
}
