/** A button that copies text to the clipboard. */
import { Check, Copy } from 'lucide-react';
import { Button, type ButtonProps } from '../../../ui/button';
import { useCopy } from '../share/use-copy';

/** If the browser denies access to the clipboard, it shows the text for copying by hand. */
export function CopyButton({ text, children, ...rest }: { text: string } & ButtonProps) {
  const { copy, copied, manualCopy } = useCopy(text);
  const Icon = copied === null ? Copy : Check;
  return (
    <>
      <Button
        {...rest}
        aria-live="polite"
        onClick={() => {
          copy(text);
        }}
      >
        <Icon size={14} aria-hidden="true" /> {copied === null ? children : 'Copied'}
      </Button>
      {manualCopy}
    </>
  );
}
