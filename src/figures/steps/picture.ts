/** The picture of a step: the overview of its run above its charts. */
import type { Row } from '../../drawing/charts/row';
import { box, flattenMarks } from '../../drawing/widgets/marks';
import type { Still } from '../../drawing/stills/still';
import { fitted } from '../fit';
import type { Picture, Width } from '../messages';
import { ROOMS } from '../picture';
import { drawRow } from './charts';

const PADDING = { wide: 16, phone: 8 };
const GAP = 10;

/**
 * It has its own ground, so that its file can be read where a browser gives it the other theme.
 * @param size that of the still, which a live frame must have
 */
export function stepPicture(
  row: Row,
  overview: Still,
  room: Width,
  size?: Pick<Picture, 'width' | 'height'>,
): Picture & { alt: string; says: string } {
  const padding = PADDING[room];
  const width = size?.width ?? Math.max(ROOMS[room].width + 2 * padding, Math.ceil(overview.width));
  const charts = row.first.length > 0 ? drawRow(row, width - 2 * padding) : null;
  const below = charts ? Math.ceil(charts.height) + 2 * GAP : 0;
  const top = size ? size.height - below : Math.ceil(overview.height) + 2 * GAP;
  const corner = { x: padding, y: top + GAP };
  return {
    width,
    height: top + below,
    alt: charts ? `${overview.alt} ${charts.alt}` : overview.alt,
    says: charts?.alt ?? overview.alt,
    marks: [
      box({ x: 0, y: 0, width, height: top + below }, 0, { fill: 'ground' }),
      ...flattenMarks(fitted(overview, { width, height: top - 2 * GAP }), { x: 0, y: GAP }),
      box({ x: 0, y: top, width, height: below }, 0, { fill: 'panel' }),
      ...flattenMarks(charts?.frames ?? [], corner),
    ],
    charts: `<g transform="translate(${corner.x} ${corner.y})">${charts?.svg ?? ''}</g>`,
  };
}
