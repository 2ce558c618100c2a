import { useState, type ReactNode } from 'react';
import { copyText } from './clipboard';
import styles from './use-copy.module.css';

interface Copying {
  /** Call it in the click. A text that takes time to make is passed as a promise. */
  copy: (text: string | Promise<string>) => void;
  /** The text that was copied last; null for none. */
  copied: string | null;
  /** The text, selected, after the browser has refused to copy it. */
  byHand: ReactNode;
}

/**
 * The state of a button that copies.
 * @param current the text of the button now, where it can change: what was said about another text is not shown
 */
export function useCopy(current?: string): Copying {
  const [last, setLast] = useState<{ text: string; isCopied: boolean } | null>(null);
  const copy = async (text: string | Promise<string>): Promise<void> => {
    setLast(null);
    const isCopied = await copyText(text);
    setLast({ text: await text, isCopied });
  };
  const shown = current === undefined || last?.text === current ? last : null;
  return {
    copy: (text) => void copy(text),
    copied: shown?.isCopied ? shown.text : null,
    byHand: shown?.isCopied === false && (
      <label className={styles.byHand}>
        The browser does not allow copying here. Copy this with the keyboard:
        <textarea
          readOnly
          autoFocus
          rows={3}
          value={shown.text}
          onFocus={({ target }) => {
            target.select();
          }}
        />
      </label>
    ),
  };
}
