/** Loads everything that a talk can need, so that it can continue offline. A part that fails to load says so when it is shown. */
import type { Lab } from '../../../scenario/lab/types';
import { preloadMessageCards } from '../../diagram/canvas/letter/parts';
import { MainValues, NodeDetail } from '../../diagram/canvas/parts';
import { Plot } from '../../charts/live/lazy-plot';
import { OpenedDetail, Wires } from '../../diagram/detail/parts';
import { ReplayOverlay } from '../../diagram/replay/parts';
import { loadRenderers } from '../../../drawing/widgets/renderers';
import { LiveCode } from '../../features/code/lazy-live-code';
import { loadMenus } from '../../state/loading/menu-code';
import { VIEWS } from '../../views/views';

export function preloadStage(): Promise<unknown> {
  loadMenus();
  return Promise.allSettled([
    Plot.preload(),
    preloadMessageCards(),
    OpenedDetail.preload(),
    Wires.preload(),
    ReplayOverlay.preload(),
    loadRenderers('all'),
    MainValues.preload(),
    NodeDetail.preload(),
    LiveCode.preload(),
    import('../../features/why/why-chain'),
    import('../../features/commands/palette'),
    import('../../features/share/find-draft'),
    import('../../../ui/tip-bubble'),
    document.fonts.load(`1em ${getComputedStyle(document.body).getPropertyValue('--mono')}`),
  ]);
}

export function preloadLab(labId: string, lab: Lab | null): Promise<unknown> {
  return Promise.allSettled([
    import('../../features/code/sources').then(({ loadFunctions, loadFiles }) =>
      Promise.allSettled([loadFunctions(labId), loadFiles(labId)]),
    ),
    ...(lab?.views ?? []).map(async (id) => VIEWS[id]?.preload()),
  ]);
}
