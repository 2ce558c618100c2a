/** The light theme's `warn` is dark enough for text, and as a fill it looks like `bad`. Shapes get a yellow. */
import { flattenMarks, type FlatMark, type Mark } from '../drawing/widgets/marks';

/** Yellow has too little contrast with a light ground, so it has a darker outline. */
const OUTLINE = 1.25;

export function brightened(marks: readonly Mark[]): FlatMark[] {
  let isOnYellow = false;
  return flattenMarks(marks).flatMap((mark): FlatMark | FlatMark[] => {
    if (mark.is === 'text') return isOnYellow && mark.ink === 'on-acc' ? { ...mark, ink: 'on-warn' } : mark;
    if (mark.fill) isOnYellow = mark.fill === 'warn';
    if (mark.is === 'dots') {
      if (!isOnYellow) return mark;
      const radius = Math.max(0, mark.radius - OUTLINE);
      return [
        { ...mark, fill: 'warn-fill' },
        { ...mark, fill: 'warn-bright', radius },
      ];
    }
    if (mark.fill !== 'warn') return mark.stroke === 'warn' ? { ...mark, stroke: 'warn-fill' } : mark;
    return mark.tint === undefined
      ? { ...mark, fill: 'warn-bright', stroke: 'warn-fill', thick: OUTLINE }
      : { ...mark, fill: 'warn-bright' };
  });
}
