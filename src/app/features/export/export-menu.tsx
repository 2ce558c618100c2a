import { Download } from 'lucide-react';
import { IconButton } from '../../../ui/button';
import { MenuButton } from '../../state/loading/menus';
import { NONE, useLab } from '../../state/run/store';
import { EXPORTS, isOffered } from './export-list';

/** The menu for exports: pictures, a log, and a table. */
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
