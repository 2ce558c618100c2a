/** The captions that a *Why?* replay shows on the diagram. Their code is loaded with the first replay. */
import type { DiagramOverlayProps } from '../canvas/letter/props';
import { lazyComponent } from '../../state/loading/lazy-component';
import { useWhy } from '../../state/why/store';

const Overlay = lazyComponent('The captions', async () => (await import('./overlay')).Overlay, {
  waiting: null,
});

export function ReplayOnDiagram(props: DiagramOverlayProps) {
  const replay = useWhy((state) => state.replay);
  return replay && <Overlay replay={replay} {...props} />;
}
