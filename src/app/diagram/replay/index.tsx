/** The captions that a *Why?* replay shows on the diagram. Their code is loaded with the first replay. */
import type { DiagramOverlayProps } from '../canvas/letter/props';
import { useWhy } from '../../state/why/store';
import { ReplayOverlay } from './parts';

export function ReplayOnDiagram(props: DiagramOverlayProps) {
  const replay = useWhy((state) => state.replay ?? state.slideReplay);
  return replay && <ReplayOverlay replay={replay} {...props} />;
}
