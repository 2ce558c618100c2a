/**
 * State of the *Why?* feature, which explains an event: by replaying one request, or by highlighting its causal chain.
 */
import { create } from 'zustand';
import type { Replay, Why, WhyAsk } from '../../../protocol/messages';
import { usePrefs } from '../storage/prefs';
import { controller } from '../run/controller';
import { notify, useLab } from '../run/store';
import { showPanel, useSheet, WIDE, type SheetId } from '../sheet';
import { litBy, type Lit } from './lit';

interface WhyState {
  chain: Why | null;
  /** The elements to highlight for the chain. */
  lit: Lit | null;
  /** Opening the chain paused the run, so closing it resumes the run. */
  waits: boolean;
  replay: Replay | null;
  /** The number of the request that is replayed, so that views can highlight it. */
  request: number | null;
  /** The page has space for the replay panel. Presentation mode, embedded labs and guides have none. */
  canReplay: boolean;
}

export const useWhy = create<WhyState>(() => ({
  chain: null,
  lit: null,
  waits: false,
  replay: null,
  request: null,
  canReplay: false,
}));

/** Loads the causes. The run pauses, so that the highlighted elements do not change. */
export async function showChain(ask: WhyAsk): Promise<void> {
  if (controller.comeBack) await controller.comeBack();
  const waits = useLab.getState().life === 'running' || useWhy.getState().waits;
  if (useLab.getState().life === 'running') controller.pause();
  const chain = await controller.ask('why', ask);
  if (chain === null || chain.steps.length === 0) {
    notify('The cause of this event is unknown.');
    if (waits) controller.play();
    return;
  }
  useWhy.setState({ chain, lit: litBy(chain, useLab.getState().opened?.links ?? []), waits });
  showPanel(panelForIt());
}

/** The panel in which to show the chain: the one that is open already, at the side or as a sheet. */
function panelForIt(): SheetId {
  if (matchMedia(WIDE).matches) return usePrefs.getState().tools.at(-1) ?? 'more';
  const { open } = useSheet.getState();
  return open === null || open === 'labs' || open === 'charts' ? 'more' : open;
}

/**
 * Closes the chain, and resumes the run if the chain paused it.
 * @returns whether a chain was open
 */
export function leaveWhy(): boolean {
  const { chain, waits } = useWhy.getState();
  if (chain === null) return false;
  useWhy.setState({ chain: null, lit: null, waits: false });
  if (waits && useLab.getState().life === 'paused') controller.play();
  return true;
}

// A chain from another run or another branch does not apply to this one.
useLab.subscribe((state, before) => {
  // A user who seeks to another time wants to stay there.
  if (state.life === 'seeking') useWhy.setState({ waits: false });
  const isOther = state.opened !== before.opened || state.position.branch !== before.position.branch;
  // Everything outside the chain is dimmed, which would hide a playing run.
  const goesOn = state.life === 'running' && before.life !== 'running';
  // A user who acts while the chain is open wants to see the effect.
  const acts = state.log !== before.log && useWhy.getState().waits;
  if (isOther || goesOn || acts) leaveWhy();
});
