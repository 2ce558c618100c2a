/** The overflow menu of a chart. */
import { Ellipsis } from 'lucide-react';
import { loadAndRun } from '../../state/loading/on-demand';
import { MenuButton } from '../../state/loading/menus';
import { useLab } from '../../state/run/store';
import type { Chart, Frame } from '../../../drawing/charts/chart';
import { rangeBetween } from '../../../drawing/charts/ranges';
import styles from './charts.module.css';
import { resetZoom, useChartView } from './view';

/** Offers the zoom, which all charts share, and this chart's downloads. The download code is loaded on demand. */
export function ChartMenu({ chart, frame }: { chart: Chart; frame: Frame }) {
  const download = (format: 'CSV' | 'PNG') => (): void => {
    void loadAndRun(
      'The code that saves charts',
      () => import('./downloads'),
      async ({ downloadCsv, downloadPng }) => {
        if (format === 'CSV') downloadCsv(chart, frame);
        else await downloadPng(chart, frame);
      },
      `${chart.title} could not be saved as ${format}.`,
    );
  };
  const showWholeRun = (): void => {
    const { headUs } = useLab.getState();
    useChartView.setState({ zoom: rangeBetween(0, headUs, headUs) });
  };
  return (
    <MenuButton
      button={
        <button
          type="button"
          className={styles.menuButton}
          title="Chart options: download, zoom"
          aria-label={`Options for ${`${chart.node ?? ''} ${chart.title}`.trim()}`}
        >
          <Ellipsis size={14} aria-hidden="true" />
        </button>
      }
      align="end"
      groups={() => [
        {
          title: chart.help,
          items: [
            { id: 'csv', title: 'Download the points (CSV)', run: download('CSV') },
            { id: 'png', title: 'Download an image (PNG)', run: download('PNG') },
          ],
        },
        {
          title: 'To zoom, drag with Shift or press + and −',
          items: [
            { id: 'whole', title: 'Show the whole run', run: showWholeRun },
            ...(useChartView.getState().zoom
              ? [{ id: 'follow', title: 'Follow the run', run: resetZoom }]
              : []),
          ],
        },
      ]}
    />
  );
}
