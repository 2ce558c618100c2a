import { lessonStepsOf } from '../../../scenario/lesson';
import { NONE, useLab } from '../run/store';
import { troubleOf } from './line';
import { lessonStepOn, lessonFor } from './store';

/** Ids of the nodes and groups that the lesson step on screen is about. */
export function useLessonStepAbout(): readonly string[] {
  return useLab((state) => {
    const [lesson, staged] = [lessonFor(state), lessonStepOn(state)];
    return (lesson && staged && lessonStepsOf(lesson)[staged.index]?.words?.about) ?? NONE;
  });
}

/**
 * The trouble of the lesson step on screen in a few words, once it has hit one of these nodes and nothing else; or empty.
 * @param apart members that the card draws apart. A tag on its edge could stand at the wrong one, so all must be hit.
 */
export function useLessonStepTrouble(ids: readonly string[], apart: readonly string[]): string {
  return useLab((state) => {
    const [lesson, staged] = [lessonFor(state), lessonStepOn(state)];
    if (!lesson || !staged || state.position.us < staged.now.atUs) return '';
    // A trouble that acts later than its input is drawn where it acts.
    if (lesson.chart?.acts && staged.index < 2) return '';
    const { inputs } = staged.now;
    const hit = inputs.map(({ target }) => target.split('.')[0] ?? '');
    const isHit = hit.length > 0 && hit.every((id) => ids.includes(id));
    if (hit.every((id) => apart.includes(id)) && apart.some((id) => !hit.includes(id))) return '';
    // A knob of the clients changes what all of them do, and hits none.
    if (inputs.some(({ action }) => action === 'set') && ids.some((id) => state.summaries[id]?.signals))
      return '';
    const isOver = inputs.every(({ untilUs }) => untilUs !== null && untilUs <= state.position.us);
    return isHit ? `${isOver ? 'earlier: ' : ''}${troubleOf(lesson, staged)}` : '';
  });
}
