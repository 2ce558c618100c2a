/** Decides when a tooltip is open. The code that draws it is loaded at the first hover or focus. */
import { Slot } from 'radix-ui';
import { useEffect, useId, useRef, type ReactNode } from 'react';
import { create } from 'zustand';
import type { Bubble } from './tip-bubble';
import { TipContext, type TipProps } from './tip-context';

const DELAY_MS = 400;
/** For this time after a tooltip has closed, the next one opens without the delay. */
const SKIP_DELAY_MS = 300;

interface Tips {
  Bubble: typeof Bubble | null;
  open: { id: string; trigger: HTMLElement } | null;
}

const CLOSED: Tips = { Bubble: null, open: null };
const useTips = create<Tips>(() => CLOSED);
let closedAtMs = -Infinity;
let waiting: { id: string; timer: ReturnType<typeof setTimeout> } | null = null;

function load(): void {
  if (useTips.getState().Bubble) return;
  // After a failure, the next hover tries again.
  import('./tip-bubble').then(
    ({ Bubble }) => {
      useTips.setState({ Bubble });
    },
    () => undefined,
  );
}

function show(id: string, trigger: HTMLElement): void {
  load();
  useTips.setState({ open: { id, trigger } });
}

function showSoon(id: string, trigger: HTMLElement): void {
  load();
  clearTimeout(waiting?.timer);
  const isQuick = useTips.getState().open !== null || performance.now() - closedAtMs < SKIP_DELAY_MS;
  waiting = { id, timer: setTimeout(show, isQuick ? 0 : DELAY_MS, id, trigger) };
}

function stopWaiting(id: string): void {
  if (waiting?.id === id) clearTimeout(waiting.timer);
}

function hide(id: string): void {
  stopWaiting(id);
  if (useTips.getState().open?.id !== id) return;
  closedAtMs = performance.now();
  useTips.setState({ open: null });
}

function Trigger({ children, ...tip }: TipProps) {
  const id = useId();
  const { Bubble: Shown, open } = useTips((tips) => (tips.open?.id === id ? tips : CLOSED));
  const isHovered = useRef(false);
  const isPressed = useRef(false);
  const close = (): void => {
    hide(id);
  };
  useEffect(
    () => () => {
      hide(id);
    },
    [id],
  );
  return (
    <>
      <Slot.Root
        aria-describedby={Shown ? id : undefined}
        // An element that appears under a resting pointer shows no tooltip.
        onPointerMove={({ pointerType, currentTarget }) => {
          if (pointerType === 'touch' || isHovered.current) return;
          isHovered.current = true;
          showSoon(id, currentTarget);
        }}
        onPointerLeave={() => {
          isHovered.current = false;
          // The pointer may be on its way to the tooltip, which then closes itself.
          if (Shown && tip.isPassive !== true) stopWaiting(id);
          else close();
        }}
        onPointerDown={() => {
          isPressed.current = true;
          document.addEventListener('pointerup', () => (isPressed.current = false), { once: true });
          close();
        }}
        onFocus={({ currentTarget }) => {
          if (!isPressed.current) show(id, currentTarget);
        }}
        onBlur={close}
        onClick={close}
      >
        {children}
      </Slot.Root>
      {Shown && open && <Shown {...tip} id={id} trigger={open.trigger} onClose={close} />}
    </>
  );
}

const draw = (tip: TipProps) => <Trigger {...tip} />;

/** Draws the tooltips of all elements inside it. */
export function TipProvider({ children }: { children: ReactNode }) {
  return <TipContext value={draw}>{children}</TipContext>;
}
