import { Check, Copy } from 'lucide-react';
import { useState } from 'react';
import { Button, type ButtonProps } from '../../ui/button';
import { copyText } from '../share/actions';
import styles from './dialogs.module.css';

/** Copies a text. Where the browser does not allow that, it shows the text. */
export function CopyButton({ text, children, ...rest }: { text: string } & ButtonProps) {
  const [last, setLast] = useState<{ text: string; isCopied: boolean } | null>(null);
  const isCopied = last?.text === text ? last.isCopied : null;
  const Icon = isCopied ? Check : Copy;
  const copy = async (): Promise<void> => {
    setLast({ text, isCopied: await copyText(text) });
  };
  return (
    <>
      <Button {...rest} aria-live="polite" onClick={() => void copy()}>
        <Icon size={14} aria-hidden="true" /> {isCopied ? 'Copied' : children}
      </Button>
      {isCopied === false && (
        <label className={styles.byHand}>
          The browser does not allow copying here. Copy this with the keyboard:
          <textarea
            readOnly
            autoFocus
            value={text}
            onFocus={({ target }) => {
              target.select();
            }}
          />
        </label>
      )}
    </>
  );
}
