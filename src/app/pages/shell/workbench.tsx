/** The layout of a lab on a wide screen. */
import { Fragment, type ReactNode } from 'react';
import { Group, Panel, Separator } from '../../../ui/panels';
import { isGuideLeading, useGuide } from '../../state/guide';
import { ErrorGuard } from '../../state/loading/guard';
import { lazyComponent } from '../../state/loading/lazy-component';
import { ToolPanel } from '../../features/panels/tool-panel';
import { usePrefs } from '../../state/storage/prefs';
import { useLab } from '../../state/run/store';
import { isRegularLab } from '../../features/share/title';
import { ExportMenu } from '../../features/export/export-menu';
import { ViewArea } from '../../views/view-area';
import { usePanelSizes } from './panel-sizes';
import styles from './shell.module.css';
import { TimeSheet, VerdictSheet } from './time-sheet';

const MainSettings = lazyComponent(
  'The settings',
  async () => (await import('../../features/panels/main-settings')).MainSettings,
  { waiting: null },
);

/** Tools that only labs have, and user-built systems do not. */
const LAB_ONLY_TOOLS = ['story', 'code', 'interview'];

/**
 * The diagram with the timeline below it.
 * @param line an exercise's verdict, which replaces the narration
 */
export function RunColumn({ line }: { line?: ReactNode }) {
  // A verdict or a guide's card replaces the charts. Without charts, the effect of a setting would not be visible.
  const hasCharts = !useGuide(isGuideLeading) && !line;
  return (
    <div className={styles.middle}>
      <ErrorGuard what="The system">
        <ViewArea tools={<ExportMenu />} Settings={hasCharts ? MainSettings : undefined} />
      </ErrorGuard>
      {line ? (
        <div className={styles.verdictSheet}>
          <VerdictSheet>{line}</VerdictSheet>
        </div>
      ) : (
        <TimeSheet />
      )}
    </div>
  );
}

/** The diagram and the timeline, with the open tools to their right. Panel sizes are remembered. */
export function Workbench() {
  const isLab = useLab(isRegularLab);
  const tools = usePrefs((prefs) => prefs.tools).filter((id) => isLab || !LAB_ONLY_TOOLS.includes(id));
  const columns = usePanelSizes('faultline.tools', ['middle', ...tools]);
  return (
    <Group className={styles.workbench} orientation="horizontal" {...columns}>
      <Panel id="middle" minSize="480px">
        <RunColumn />
      </Panel>
      {tools.map((id) => (
        <Fragment key={id}>
          <Separator aria-label="Resize the panel" />
          <Panel id={id} defaultSize="320px" minSize="260px" maxSize="560px">
            <ToolPanel id={id} />
          </Panel>
        </Fragment>
      ))}
    </Group>
  );
}
