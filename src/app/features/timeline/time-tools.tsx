/** The collapsible toolbar below the timeline, and the button that toggles it. */
import { Ellipsis } from 'lucide-react';
import { useEffect } from 'react';
import { IconButton } from '../../../ui/button';
import { lazyComponent } from '../../state/loading/lazy-component';
import { usePrefs } from '../../state/storage/prefs';
import { watchBaseline } from '../../state/run/baseline';
import { watchExperiment } from '../../state/run/experiments';
import { watchOverlay } from '../../state/run/overlay';
import { useTimeTools } from './tools';

const ToolRow = lazyComponent('The timeline tools', async () => (await import('./tool-row')).ToolRow);

/** Renders the toolbar while it is expanded. The watchers run even while it is collapsed. */
export function TimeTools() {
  const isExpanded = useTimeTools((tools) => tools.isExpanded);
  useEffect(watchOverlay, []);
  useEffect(watchBaseline, []);
  useEffect(watchExperiment, []);
  return isExpanded && <ToolRow />;
}

export function ToolsButton() {
  const isExpanded = useTimeTools((tools) => tools.isExpanded);
  return (
    <IconButton
      label={isExpanded ? 'Fewer tools' : 'More timeline tools'}
      look={isExpanded ? 'chosen' : 'ghost'}
      aria-expanded={isExpanded}
      icon={<Ellipsis size={16} />}
      onClick={() => {
        useTimeTools.setState({ isExpanded: !isExpanded });
        usePrefs.setState({ timeTools: !isExpanded });
      }}
    />
  );
}
