/** *Why?* replays one request, or highlights the chain of causes of an event until the user closes it. */
import { create } from 'zustand';
import type { Replay, Why, WhyAsk } from '../../../protocol/messages';
import { usePrefs } from '../storage/prefs';
import { controller } from '../run/controller';
import { notify, useLab } from '../run/store';
import { showPanel, useSheet, WIDE, type SheetId } from '../sheet';
import { litBy, type Lit } from './lit';

interface WhyState {
  chain: Why | null;
  lit: Lit | null;
  /** The run goes on when the chain is closed: the question has paused it. */
  waits: boolean;
  replay: Replay | null;
  /** The number of the request that is replayed, so that views can light it. */
  request: number | null;
  /** The page has a place for the panel of a replay. A stage, an embedded lab and a guide have none. */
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

/** The tool that is open already, at the side or as a sheet. */
function panelForIt(): SheetId {
  if (matchMedia(WIDE).matches) return usePrefs.getState().tools.at(-1) ?? 'more';
  const { open } = useSheet.getState();
  return open === null || open === 'labs' || open === 'charts' ? 'more' : open;
}

/**
 * Closes the chain. A run that it has paused goes on.
 * @returns whether there was one
 */
export function leaveWhy(): boolean {
  const { chain, waits } = useWhy.getState();
  if (chain === null) return false;
  useWhy.setState({ chain: null, lit: null, waits: false });
  if (waits && useLab.getState().life === 'paused') controller.play();
  return true;
}

// An answer about another run or another branch does not apply to this one.
useLab.subscribe((state, before) => {
  // Whoever looks at another moment stays there.
  if (state.life === 'seeking') useWhy.setState({ waits: false });
  const isOther = state.opened !== before.opened || state.position.branch !== before.position.branch;
  // While the run goes on, all that is not part of the chain would stay pale.
  const goesOn = state.life === 'running' && before.life !== 'running';
  // Whoever does something while the chain is open wants to see what follows.
  const acts = state.log !== before.log && useWhy.getState().waits;
  if (isOther || goesOn || acts) leaveWhy();
});
