/** A hook for copy buttons, with a fallback for browsers that deny access to the clipboard. */
import { useState, type ReactNode } from 'react';
import { copyText } from './clipboard';
import styles from './use-copy.module.css';

interface CopyState {
  /** Call it synchronously in the click handler. Pass a promise if the text is not ready yet. */
  copy: (text: string | Promise<string>) => void;
  /** The text that was copied last; null for none. */
  copied: string | null;
  /** A field with the text selected for manual copying, shown after the browser has denied the write. */
  manualCopy: ReactNode;
}

/** @param current the text that the button would copy now, if it can change. Feedback about an older text is hidden */
export function useCopy(current?: string): CopyState {
  const [last, setLast] = useState<{ text: string; isCopied: boolean } | null>(null);
  const copy = async (text: string | Promise<string>): Promise<void> => {
    setLast(null);
    const isCopied = await copyText(text);
    setLast({ text: await text, isCopied });
  };
  const feedback = current === undefined || last?.text === current ? last : null;
  return {
    copy: (text) => void copy(text),
    copied: feedback?.isCopied ? feedback.text : null,
    manualCopy: feedback?.isCopied === false && (
      <label className={styles.manualCopy}>
        The browser does not allow copying here. Copy this with the keyboard:
        <textarea
          readOnly
          autoFocus
          rows={3}
          value={feedback.text}
          onFocus={({ target }) => {
            target.select();
          }}
        />
      </label>
    ),
  };
}
