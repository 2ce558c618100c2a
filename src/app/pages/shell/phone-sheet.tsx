/** The bottom sheet that shows a tool, the charts or the list of labs on a narrow screen. */
import { Pause, Play } from 'lucide-react';
import { Dialog } from 'radix-ui';
import { IconButton } from '../../../ui/button';
import { ChartRow } from '../../charts/live/chart-row';
import { MainSettings } from '../../features/panels/main-settings';
import { ToolContent } from '../../features/panels/tool-panel';
import { StepButtons } from '../../features/timeline/step-buttons';
import { ErrorGuard } from '../../state/loading/guard';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { showCanvas, type SheetId } from '../../state/sheet';
import { TOOL_TITLES } from '../../state/tools';
import { Sidebar } from './lazy-sidebar';
import styles from './phone.module.css';

/** The sheet has no backdrop, and stays open while the user works with the diagram. */
export function Sheet({ id }: { id: SheetId }) {
  return (
    <Dialog.Root open modal={false} onOpenChange={showCanvas}>
      <Dialog.Content
        className={styles.sheet}
        data-sheet={id}
        aria-describedby={undefined}
        onInteractOutside={(event) => {
          event.preventDefault();
        }}
      >
        <div className={styles.sheetHead}>
          <Dialog.Title>{{ ...TOOL_TITLES, labs: 'Labs', charts: 'Charts' }[id]}</Dialog.Title>
          {id === 'code' && <StepControls />}
          <Dialog.Close className={styles.sheetClose}>Close</Dialog.Close>
        </div>
        <section key={id} className={styles.sheetBody}>
          <ErrorGuard what="This panel">
            {id === 'labs' ? (
              <Sidebar onLeave={showCanvas} />
            ) : id === 'charts' ? (
              <ChartSheet />
            ) : (
              <ToolContent id={id} />
            )}
          </ErrorGuard>
        </section>
      </Dialog.Content>
    </Dialog.Root>
  );
}

/** The sheet of the code hides the buttons of the narration and the timeline. */
function StepControls() {
  const isPlaying = useLab(({ life }) => life === 'running');
  return (
    <div className={styles.sheetSteps} role="group" aria-label="Step through the code">
      <IconButton
        label={isPlaying ? 'Pause' : 'Play'}
        look="ghost"
        icon={isPlaying ? <Pause size={18} /> : <Play size={18} />}
        onClick={() => {
          controller.togglePlay();
        }}
      />
      <StepButtons />
    </div>
  );
}

function ChartSheet() {
  return (
    <div className={styles.chartSheet}>
      <MainSettings />
      <ChartRow isExpanded />
    </div>
  );
}
