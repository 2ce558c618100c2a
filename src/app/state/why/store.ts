/**
 * State of the *Why?* feature, which explains an event: by replaying one request, or by highlighting its causal chain.
 */
import { create } from 'zustand';
import type { Replay, CausalChain, WhyQuery } from '../../../protocol/messages';
import { usePrefs } from '../storage/prefs';
import { controller } from '../run/controller';
import { notify, useLab } from '../run/store';
import { hideTool, showPanel, useSheet, WIDE_SCREEN, type SheetId } from '../sheet';
import { highlightsOf, type ChainHighlights } from '../../../drawing/diagram/highlights';

interface WhyState {
  chain: CausalChain | null;
  /** The elements to highlight for the chain. */
  lit: ChainHighlights | null;
  /** Opening the chain paused the run, so closing it resumes the run. */
  resumesOnClose: boolean;
  replay: Replay | null;
  /** The request that a slide follows. The diagram draws it, but no panel plays it. */
  slideReplay: Replay | null;
  /** The number of the request that is replayed, so that views can highlight it. */
  request: number | null;
  /** The page has space for the replay panel. Presentation mode, embedded labs and guides have none. */
  canReplay: boolean;
}

export const useWhy = create<WhyState>(() => ({
  chain: null,
  lit: null,
  resumesOnClose: false,
  replay: null,
  slideReplay: null,
  request: null,
  canReplay: false,
}));

/** Loads the causes. The run pauses, so that the highlighted elements do not change. */
export async function showChain(query: WhyQuery): Promise<void> {
  if (controller.leaveReplay) await controller.leaveReplay();
  const resumesOnClose = useLab.getState().life === 'running' || useWhy.getState().resumesOnClose;
  if (useLab.getState().life === 'running') controller.pause();
  const chain = await controller.request('why', query);
  if (chain === null || chain.steps.length === 0) {
    notify('The cause of this event is unknown.');
    if (resumesOnClose) controller.play();
    return;
  }
  useWhy.setState({ chain, lit: highlightsOf(chain, useLab.getState().opened?.links ?? []), resumesOnClose });
  showPanel(panelForChain());
}

/** The panel in which to show the chain: the one that is open already, at the side or as a sheet. */
function panelForChain(): SheetId {
  if (matchMedia(WIDE_SCREEN).matches) return usePrefs.getState().tools.at(-1) ?? 'why';
  const { open } = useSheet.getState();
  return open === null || open === 'labs' || open === 'charts' ? 'why' : open;
}

/**
 * Closes the chain, and resumes the run if the chain paused it.
 * @returns whether a chain was open
 */
export function closeChain(): boolean {
  const { chain, resumesOnClose } = useWhy.getState();
  if (chain === null) return false;
  useWhy.setState({ chain: null, lit: null, resumesOnClose: false });
  hideTool('why');
  if (resumesOnClose && useLab.getState().life === 'paused') controller.play();
  return true;
}

// A chain from another run or another branch does not apply to this one.
useLab.subscribe((state, before) => {
  // A user who seeks to another time wants to stay there.
  if (state.life === 'seeking') useWhy.setState({ resumesOnClose: false });
  const isOtherRun = state.opened !== before.opened || state.position.branch !== before.position.branch;
  // Everything outside the chain is dimmed, which would hide a playing run.
  const hasResumed = state.life === 'running' && before.life !== 'running';
  // A user who acts while the chain is open wants to see the effect.
  const hasActed = state.log !== before.log && useWhy.getState().resumesOnClose;
  if (isOtherRun || hasResumed || hasActed) closeChain();
});

export function storeReplay(replay: Replay | null): void {
  useWhy.setState({ replay, request: replay?.request?.number ?? null });
}

export function allowReplay(canReplay: boolean): void {
  useWhy.setState({ canReplay });
}

export function storeSlideReplay(slideReplay: Replay | null): void {
  useWhy.setState({ slideReplay });
}

export function highlightRequest(request: number | null): void {
  useWhy.setState({ request });
}
