/** Tells the diagram which nodes the current lesson step concerns. */
import { useLab } from '../run/store';
import { faultLabelOfStep } from '../../../drawing/text/lesson-narration';
import { currentLessonStep, lessonFor } from './store';

/**
 * The label of the current step's fault, once it has hit these nodes and no others; otherwise empty.
 * @param separateIds members that the card draws separately. A tag on its edge could be next to the wrong one, so all
 * of them must be hit
 */
export function useLessonStepFault(ids: readonly string[], separateIds: readonly string[]): string {
  return useLab((state) => {
    const [lesson, staged] = [lessonFor(state), currentLessonStep(state)];
    if (!lesson || !staged || state.position.us < staged.now.atUs) return '';
    // A fault that takes effect later than its input is marked where it takes effect.
    if (lesson.chart?.acts && staged.index < 2) return '';
    const { inputs } = staged.now;
    const targetIds = inputs.map(({ target }) => target.split('.')[0] ?? '');
    const isHit = targetIds.length > 0 && targetIds.every((id) => ids.includes(id));
    if (
      targetIds.every((id) => separateIds.includes(id)) &&
      separateIds.some((id) => !targetIds.includes(id))
    )
      return '';
    // A knob of the clients changes the whole workload, and is not a fault of any one node.
    if (inputs.some(({ action }) => action === 'set') && ids.some((id) => state.summaries[id]?.signals))
      return '';
    const isOver = inputs.every(({ untilUs }) => untilUs !== null && untilUs <= state.position.us);
    return isHit ? `${isOver ? 'earlier: ' : ''}${faultLabelOfStep(lesson, staged)}` : '';
  });
}
