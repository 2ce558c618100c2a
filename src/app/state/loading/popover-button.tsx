/** Popovers: their code is loaded when the pointer or the focus first reaches one of their buttons. */
import { Slot } from 'radix-ui';
import { useEffect, useEffectEvent, useId, useState, type ReactElement } from 'react';
import { create } from 'zustand';
import type { Popover, PopoverProps } from '../../../ui/popover';
import { loadOrSay } from './on-demand';

const useCode = create<{ Popover: typeof Popover | null }>(() => ({ Popover: null }));

async function load(): Promise<object> {
  const { Popover } = await import('../../../ui/popover');
  useCode.setState({ Popover });
  return Popover;
}

function preload(): void {
  load().catch(() => undefined);
}

type Props = Omit<PopoverProps, 'id' | 'trigger' | 'open' | 'onOpen'> &
  Partial<Pick<PopoverProps, 'open' | 'onOpen'>> & { button: ReactElement };

/** A button with a popover. Without `open` and `onOpen` it keeps that state itself. */
export function PopoverButton({ button, ...props }: Props) {
  const { Popover: Shown } = useCode();
  const id = useId();
  const [trigger, setTrigger] = useState<HTMLElement | null>(null);
  const own = useState(false);
  const { open = own[0], onOpen = own[1] } = props;
  const setOpen = useEffectEvent(onOpen);
  useEffect(() => {
    if (!open || Shown) return;
    const again = (): void => {
      setOpen(true);
    };
    void loadOrSay(`“${props.title}”`, load, again).then((code) => {
      if (!code) setOpen(false);
    });
  }, [open, Shown, props.title]);
  return (
    <>
      <Slot.Root
        ref={setTrigger}
        aria-haspopup="dialog"
        aria-expanded={open}
        aria-controls={open && Shown ? id : undefined}
        onPointerEnter={preload}
        onFocus={preload}
        onClick={() => {
          onOpen(!open);
        }}
      >
        {button}
      </Slot.Root>
      {Shown && trigger && <Shown {...props} id={id} trigger={trigger} open={open} onOpen={onOpen} />}
    </>
  );
}
