/** The names of the faults stand in rows above the first chart. */
import { LABEL_ROWS, LARGE_LABELS, layoutBands, SMALL_LABELS } from '../bands';
import type { ChartShot } from './shot';
import { useNamedClips, useScript } from './view';

/** The names of a prepared run are set in larger type. */
export function useLabelSizes(): typeof SMALL_LABELS {
  return useScript(({ names }) => (names ? LARGE_LABELS : SMALL_LABELS));
}

/** The room above a plot that the names of the faults take. */
export function useLabelRoom({ range, headUs }: ChartShot, width: number): number {
  const clips = useNamedClips();
  const sizes = useLabelSizes();
  const rows = layoutBands(clips, range, width, headUs, LABEL_ROWS, sizes).map(
    ({ label }) => label?.row ?? -1,
  );
  return (Math.max(-1, ...rows) + 1) * sizes.row;
}
