/** The `waits` form of the attempts widget: for each retry, the waits of some requests on a common scale. */
import { formatSpan } from '../../text/format';
import type { Size } from '../../geometry';
import { box, group, type Mark } from '../marks';
import type { WidgetData } from '../renderers';
import { fitText } from '../text';

export type Waits = Extract<WidgetData<'attempts'>, { form: 'waits' }>;
type Retry = Waits['retries'][number];

const PITCH = { least: 64, most: 160 };
const LABELS_HEIGHT = 38;

function rangeWords({ minUs, maxUs }: Retry): string[] {
  const range = `${minUs === 0 ? 0 : formatSpan(minUs)} to ${formatSpan(maxUs)}`;
  return minUs === maxUs ? [`always ${formatSpan(maxUs)}`] : [`random, ${range}`, range];
}

/** A band covers the allowed waits. Each measured wait is a line that ends in a dot, which is its retry. */
function retryMarks(retry: Retry, places: number, longestUs: number, size: Size): Mark[] {
  const { attempt, minUs, maxUs, samplesUs } = retry;
  const xOf = (us: number): number => 5 + (size.width - 12) * Math.min(1, us / longestUs);
  const [y, height] = [LABELS_HEIGHT, size.height - LABELS_HEIGHT - 10];
  const ends = samplesUs.map((us, i) => ({ x: xOf(us), y: y + ((i + 0.5) * height) / places }));
  const titles = [`wait before attempt ${attempt}`, `before attempt ${attempt}`];
  return [
    ...fitText(titles, { x: 0, y: 9 }, size.width, { ink: 'ink', isBold: true }),
    ...fitText(rangeWords(retry), { x: 0, y: 26 }, size.width),
    box({ x: 1, y, width: xOf(maxUs) + 3, height }, 2, { stroke: 'line2' }),
    box({ x: xOf(minUs) - 4, y, width: xOf(maxUs) - xOf(minUs) + 8, height }, 2, { fill: 'warn', tint: 0.2 }),
    ...ends.map((end) => box({ x: 1, y: end.y - 0.75, width: end.x - 1, height: 1.5 }, 0, { fill: 'ink3' })),
    {
      is: 'dots',
      places: ends.flatMap((end) => [end.x, end.y]),
      radius: height >= 10 * places ? 4.5 : 3,
      fill: 'warn',
    },
  ];
}

export function drawWaits({ retries, places }: Waits, { width, height }: Size): Mark[] {
  const shown = retries.slice(0, Math.floor(height / PITCH.least));
  const pitch = Math.min(PITCH.most, height / shown.length);
  const longestUs = Math.max(1, ...shown.map(({ maxUs }) => maxUs));
  return shown.map((retry, i) =>
    group(
      retry.attempt,
      { x: 0, y: height / 2 + (i - shown.length / 2) * pitch },
      retryMarks(retry, places, longestUs, { width, height: pitch }),
    ),
  );
}

export function describeWaits({ retries }: Waits): string[] {
  return [
    'The wait before each retry.',
    ...retries.map((retry) => `Before attempt ${retry.attempt}: ${rangeWords(retry)[0] ?? ''}.`),
  ];
}
