import { Ellipsis } from 'lucide-react';
import type { RefObject } from 'react';
import type { ChartSpec } from '../../../scenario/types';
import { withCode } from '../../state/loading/on-demand';
import { MenuButton } from '../../state/loading/menus';
import { usePrefs } from '../../state/storage/prefs';
import { notify } from '../../state/run/store';
import styles from './charts.module.css';
import { lineKey, type ChartShot } from './shot';

interface ChartMenuProps {
  spec: ChartSpec;
  shot: ChartShot | undefined;
  plot: RefObject<HTMLElement | null>;
}

/** The menu for exporting a chart. Its code is loaded on demand. */
export function ChartMenu({ spec, shot, plot }: ChartMenuProps) {
  const take = (form: 'csv' | 'png'): void => {
    const svg = plot.current?.querySelector('svg');
    if (!shot || !svg) {
      notify(`${spec.title}: there is nothing to download yet.`);
      return;
    }
    const hidden = usePrefs.getState().hiddenLines;
    const lines = shot.lines.filter(({ label }) => !hidden.includes(lineKey(spec.id, label)));
    void withCode(
      'The code that saves charts',
      () => import('./downloads'),
      async ({ downloadCsv, downloadPng }) => {
        if (form === 'csv') downloadCsv(spec, shot, lines);
        else await downloadPng(spec, shot, lines, svg);
      },
      `${spec.title} could not be saved as ${form.toUpperCase()}.`,
    );
  };
  return (
    <MenuButton
      button={
        <button type="button" className={styles.menuButton} aria-label={`More of ${spec.title}`}>
          <Ellipsis size={14} aria-hidden="true" />
        </button>
      }
      align="end"
      groups={() => [
        {
          title: spec.help,
          items: [
            {
              id: 'csv',
              title: 'Download the points (CSV)',
              run: () => {
                take('csv');
              },
            },
            {
              id: 'png',
              title: 'Download a picture (PNG)',
              run: () => {
                take('png');
              },
            },
          ],
        },
      ]}
    />
  );
}
