import { Check, Copy } from 'lucide-react';
import { Button, type ButtonProps } from '../../../ui/button';
import { useCopy } from '../share/use-copy';

/** Copies a text. Where the browser does not allow that, it shows the text. */
export function CopyButton({ text, children, ...rest }: { text: string } & ButtonProps) {
  const { copy, copied, byHand } = useCopy(text);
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
      {byHand}
    </>
  );
}
