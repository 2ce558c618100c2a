/** The toolbar button that opens the list of exports. */
import { Download } from 'lucide-react';
import { IconButton } from '../../../ui/button';
import { MenuButton } from '../../state/loading/menus';
import { NONE, useLab } from '../../state/run/store';
import { EXPORTS, isOffered } from './export-list';

/** The export menu: images, a ShiViz log, a CSV table and a video. */
export function ExportMenu() {
  const views = useLab((state) => state.lab?.views) ?? NONE;
  return (
    <MenuButton
      button={
        <IconButton
          label="Export"
          look="ghost"
          size="small"
          icon={<Download size={16} aria-hidden="true" />}
        />
      }
      align="end"
      groups={() => [
        { title: 'Export the current view', items: EXPORTS.filter((choice) => isOffered(choice, views)) },
      ]}
    />
  );
}
