/** Renders marks, the drawing primitives of widgets, as SVG elements. */
import type { PathSegment, Mark, Shape } from '../../../drawing/widgets/marks';
import { USUAL_SIZE } from '../../../drawing/text/text-width';

const fixed = (value: number): string => String(Math.round(value * 10) / 10);
const colour = (ink?: string): string => (ink === undefined ? 'none' : `var(--${ink})`);

function pathOf({ legs, isClosed }: Shape): string {
  const commandOf = (segment: PathSegment, i: number): string =>
    (i === 0 ? 'M' : segment.length > 2 ? 'C' : 'L') + segment.map(fixed).join(' ');
  return legs.map(commandOf).join('') + (isClosed ? 'Z' : '');
}

export function Drawing({ marks }: { marks: readonly Mark[] }) {
  let nextKey = 0;
  return marks.map((mark) => {
    if (mark.is === 'group') {
      const transform = `translate(${fixed(mark.x)}px, ${fixed(mark.y)}px) rotate(${fixed(mark.turn ?? 0)}deg)`;
      return (
        <g key={`g ${mark.key}`} style={{ transform }} data-request={mark.request}>
          <Drawing marks={mark.marks} />
        </g>
      );
    }
    if (mark.is === 'text') {
      const { x, y, size = USUAL_SIZE, ink = 'ink2', isBold, align } = mark;
      return (
        <text
          key={nextKey++}
          x={fixed(x)}
          y={fixed(y + size * 0.36)}
          fontSize={size}
          fontWeight={isBold ? 650 : 450}
          fill={colour(ink)}
          textAnchor={align}
        >
          {mark.text}
        </text>
      );
    }
    if (mark.is === 'dots') {
      const d = mark.places
        .map((value, i) => (i % 2 === 0 ? `M${fixed(value)}` : ` ${fixed(value)}h0`))
        .join('');
      return <path key={nextKey++} d={d} stroke={colour(mark.fill)} strokeWidth={2 * mark.radius} />;
    }
    const { fill, tint, stroke, thick = 1.5, dash } = mark;
    return (
      <path
        key={nextKey++}
        d={pathOf(mark)}
        fill={colour(fill)}
        fillOpacity={tint}
        stroke={colour(stroke)}
        strokeWidth={thick}
        strokeDasharray={dash?.join(' ')}
      />
    );
  });
}
