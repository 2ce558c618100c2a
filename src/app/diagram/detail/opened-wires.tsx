/** Mounts the layer that draws on the links of expanded cards. */
import type { OpenedCard } from '../../../scenario/lab/types';
import type { Scene } from '../../../drawing/diagram/scene';
import { openedNodes } from '../../../drawing/layout/lay-out-diagram';
import type { Diagram } from '../../../drawing/layout/types';
import { NONE, useLab } from '../../state/run/store';
import { Wires } from './parts';

interface OpenedWiresProps {
  diagram: Diagram;
  scene: Scene;
  opened: readonly OpenedCard[];
}

/** Loads the code for details, and polls for them, only while a card is expanded. */
export function OpenedWires({ diagram, scene, opened }: OpenedWiresProps) {
  const nodes = useLab((state) => state.opened?.nodes ?? NONE);
  const cards = openedNodes(nodes, opened).filter(({ id }) => diagram.cards.some((card) => card.id === id));
  return cards.length > 0 && <Wires cards={cards} scene={scene} diagram={diagram} />;
}
