/** The toolbar below the timeline: start over, skip to an event, speed, undo, branches, bookmarks and *Run until*. */
import { Redo2, RotateCcw, SkipBack, SkipForward, Undo2 } from 'lucide-react';
import { Button, IconButton } from '../../../ui/button';
import { shortcutOf } from '../../state/actions/keys';
import { controller } from '../../state/run/controller';
import { takeStep } from '../../state/run/steps';
import { startOver } from './start-over';
import { useHistory } from '../../state/run/history';
import { redo, undo } from '../../state/run/log-changes';
import { useLab } from '../../state/run/store';
import { Bookmarks } from './bookmarks';
import { Branches } from './branches';
import { RunUntil } from './run-until';
import { SpeedMenu } from './speed-menu';
import styles from './time-tools.module.css';

export function ToolRow() {
  return (
    <div className={styles.tools} role="group" aria-label="Timeline tools">
      <IconButton label="Start over" icon={<RotateCcw size={16} />} onClick={() => void startOver()} />
      <IconButton
        label="Previous key event"
        shortcut="⇧P"
        icon={<SkipBack size={16} />}
        onClick={() => void takeStep('meaningful', true)}
      />
      <IconButton
        label="Next key event"
        shortcut="⇧N"
        icon={<SkipForward size={16} />}
        onClick={() => void takeStep('meaningful')}
      />
      <LiveButton />
      <div className={styles.speed}>
        <SpeedMenu />
      </div>
      <UndoButtons />
      <Branches />
      <Bookmarks />
      <RunUntil />
    </div>
  );
}

function UndoButtons() {
  const undoLabel = useHistory(({ past }) => past.at(-1)?.words);
  const redoLabel = useHistory(({ future }) => future.at(-1)?.words);
  return (
    <>
      <IconButton
        label={undoLabel === undefined ? 'Undo' : `Undo ${undoLabel}`}
        shortcut={shortcutOf('undo')}
        refusal={undoLabel === undefined ? 'There is nothing to undo.' : null}
        icon={<Undo2 size={16} />}
        onClick={() => void undo()}
      />
      <IconButton
        label={redoLabel === undefined ? 'Redo' : `Redo ${redoLabel}`}
        shortcut={shortcutOf('redo')}
        refusal={redoLabel === undefined ? 'There is nothing to redo.' : null}
        icon={<Redo2 size={16} />}
        onClick={() => void redo()}
      />
    </>
  );
}

function LiveButton() {
  const live = useLab((state) => state.life === 'running' && state.position.us >= state.headUs - 1);
  return (
    <Button
      size="small"
      look={live ? 'live' : 'plain'}
      aria-pressed={live}
      title="Go to the latest moment and play"
      onClick={() => void controller.goLive()}
    >
      Live
    </Button>
  );
}
