/** One widget of a node's card, without the card. */
import type { Mark } from '../drawing/widgets/marks';
import { rendererOf } from '../drawing/widgets/renderers';
import { US_PER_S } from '../kernel/shared/time';
import type { FigureView, NodeReading } from '../scenario/lab/story-figure';

/** The renderers must have been loaded. */
export function widgetMarks(
  node: NodeReading,
  { nowSec }: FigureView,
  { part, index = 0 }: { part: string; index?: number },
  size: { width: number; height: number },
): Mark[] {
  const data = node.widgets(part).at(index);
  const nowUs = Math.round(nowSec * US_PER_S);
  return (data && rendererOf(data)?.draw(data, { ...size, nowUs, alike: [data] })) ?? [];
}
