/** Saves a chart as a file. No data are sent over the network. */
import { readTokens } from '../../../drawing/pens/colours';
import { pngOf, saveBlob } from '../../../ui/save-file';
import { csvOf } from '../csv';
import type { Chart, Frame } from '../../../drawing/charts/chart';
import { chartSvg } from '../../../drawing/charts/svg';

const SIZE = { width: 640, height: 300 };
const MARGIN = 16;

export function downloadCsv(chart: Chart, frame: Frame): void {
  const text = csvOf(chart.table.unit, chart.table.columns, frame.range);
  saveBlob(new Blob([text], { type: 'text/csv;charset=utf-8' }), `${fileName(chart, frame)}.csv`);
}

export async function downloadPng(chart: Chart, frame: Frame): Promise<void> {
  const token = readTokens();
  const { width, height } = SIZE;
  const chartStyle = {
    width: width - 2 * MARGIN,
    height: height - 2 * MARGIN,
    fontSize: 13,
    namesFaults: true,
    ground: 'panel',
  } as const;
  const text = [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" font-family="${token('sans').replaceAll('"', "'")}">`,
    `<rect width="${width}" height="${height}" fill="${token('panel')}"/>`,
    `<g transform="translate(${MARGIN} ${MARGIN})">${chartSvg(chart, frame, chartStyle, token)}</g></svg>`,
  ].join('');
  saveBlob(await pngOf({ ...SIZE, text }), `${fileName(chart, frame)}.png`);
}

function fileName({ id }: Chart, { range }: Frame): string {
  const [from, to] = [range.fromUs, range.toUs].map((us) => String(Number((us / 1e6).toFixed(1))));
  return `${id}-${from ?? ''}s-${to ?? ''}s`;
}
