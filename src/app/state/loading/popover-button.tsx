/** Popovers: their code is loaded when the pointer or the focus first reaches one of their buttons. */
import { Slot } from 'radix-ui';
import { useEffect, useEffectEvent, useId, useState, type ReactElement } from 'react';
import { create } from 'zustand';
import type { Popover, PopoverProps } from '../../../ui/popover';
import { loadOrNotify } from './on-demand';

const usePopoverCode = create<{ Popover: typeof Popover | null }>(() => ({ Popover: null }));

async function load(): Promise<object> {
  const { Popover } = await import('../../../ui/popover');
  usePopoverCode.setState({ Popover });
  return Popover;
}

function preload(): void {
  load().catch(() => undefined);
}

type Props = Omit<PopoverProps, 'id' | 'trigger' | 'open' | 'onOpen'> &
  Partial<Pick<PopoverProps, 'open' | 'onOpen'>> & { button: ReactElement };

/** A button with a popover. Without `open` and `onOpen` it keeps that state itself. */
export function PopoverButton({ button, ...props }: Props) {
  const { Popover: LoadedPopover } = usePopoverCode();
  const id = useId();
  const [trigger, setTrigger] = useState<HTMLElement | null>(null);
  const localState = useState(false);
  const { open = localState[0], onOpen = localState[1] } = props;
  const setOpen = useEffectEvent(onOpen);
  useEffect(() => {
    if (!open || LoadedPopover) return;
    const retry = (): void => {
      setOpen(true);
    };
    void loadOrNotify(`“${props.title}”`, load, retry).then((code) => {
      if (!code) setOpen(false);
    });
  }, [open, LoadedPopover, props.title]);
  return (
    <>
      <Slot.Root
        ref={setTrigger}
        aria-haspopup="dialog"
        aria-expanded={open}
        aria-controls={open && LoadedPopover ? id : undefined}
        onPointerEnter={preload}
        onFocus={preload}
        onClick={() => {
          onOpen(!open);
        }}
      >
        {button}
      </Slot.Root>
      {LoadedPopover && trigger && (
        <LoadedPopover {...props} id={id} trigger={trigger} open={open} onOpen={onOpen} />
      )}
    </>
  );
}
