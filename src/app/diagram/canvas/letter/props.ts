/** The props shared by overlays that place cards on the diagram: the next message, and replay captions. */
import type { Box } from '../../../../drawing/geometry';
import type { Scene } from '../../../../drawing/diagram/scene';

export interface DiagramOverlayProps {
  scene: Pick<Scene, 'tracks'>;
  /** The box of each visible node. */
  boxes: ReadonlyMap<string, Box>;
  /** Other areas that the overlay should not cover. */
  avoid?: readonly Box[];
  transform?: readonly [x: number, y: number, zoom: number];
}
