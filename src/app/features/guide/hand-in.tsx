/** Lets a student submit a design or code as a link. */
import { useMemo, useState } from 'react';
import { Button } from '../../../ui/button';
import { Dialog } from '../../../ui/dialog';
import { CopyButton } from './copy-button';
import styles from './dialogs.module.css';
import { useNameField } from './name-field';
import { MAX_LINK_CHARS } from '../share/link';
import { useLink } from '../share/use-link';

interface Props {
  /** The kind of work, as the labels name it. */
  what: 'design' | 'code';
  /** The link is made again when this function changes. */
  pathOf: (name: string, atSec: number) => Promise<string>;
  onSave: () => void;
}

/** The button and the dialog that put a name and a piece of work into a link. */
export function SubmitWork(props: Props) {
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
          title={`Hand in your ${props.what}`}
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

function Form({ what, pathOf, onSave }: Props) {
  const { name, atSec, field } = useNameField();
  const link = useLink(useMemo(() => pathOf(name, atSec), [pathOf, name, atSec]));
  return (
    <div className={styles.stack}>
      {field}
      <div className={styles.buttons}>
        <CopyButton
          look="primary"
          text={link ?? ''}
          refusal={name === '' ? 'Type your name first.' : link ? null : 'One moment.'}
        >
          Copy as link
        </CopyButton>
        <Button onClick={onSave}>Save the {what} as a file</Button>
      </div>
      <p className={styles.hint}>
        Send the link to your teacher or a friend. It holds your name, the date and your {what}, which is
        checked again there. This page sends nothing.
        {(link?.length ?? 0) > MAX_LINK_CHARS && ' Some chats cut a link of this length: send it by mail.'}
      </p>
    </div>
  );
}
