/** The instruction and the choices of an armed tool. Its list also has the nodes that no view draws. */
import { List } from 'lucide-react';
import type { ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { announceOnMount } from '../../../ui/announce';
import { Button, IconButton } from '../../../ui/button';
import type { MenuGroup } from '../../../ui/menu';
import { useMedia } from '../../../ui/use-media';
import { partition } from '../../state/actions/actions';
import { chooseNodeFault, disarmTool, useFaultTool, type FaultTool } from '../../state/actions/fault-tool';
import { openPartitionDialog } from '../../state/dialogs';
import { MenuButton } from '../../state/loading/menus';
import { targetNodes } from '../../state/lesson/unused';
import { presentNodes } from '../../state/run/nodes';
import { useLab } from '../../state/run/store';
import styles from './armed-tool.module.css';
import { NODE_FAULTS, nodeFaultAction } from './node-fault';

const LIST_LABEL = 'Choose from a list';
const LIST_ICON = <List size={16} aria-hidden="true" />;

export function ToolHint({ tool, hasTargets }: { tool: FaultTool; hasTargets: boolean }): ReactNode {
  const verb = useMedia('(pointer: coarse)') ? 'Tap' : 'Click';
  const Choices = tool === 'crash' ? CrashChoices : PartitionChoices;
  return (
    <div className={styles.hint} role="group" aria-label="Armed fault" data-armed="hint">
      <Choices verb={hasTargets ? verb : null} />
      <Button title="Key: Esc" onClick={disarmTool}>
        Cancel
      </Button>
    </div>
  );
}

interface ChoicesProps {
  /** How a node is chosen; null when the views draw none. */
  verb: string | null;
}

function nodeMenu(): MenuGroup[] {
  const state = useLab.getState();
  const items = targetNodes(state)
    .flatMap((id) => nodeFaultAction(state.summaries, [id], useFaultTool.getState().fault) ?? [])
    .map(({ id, title, run }) => ({ id, title, run }));
  return [{ title: 'Nodes', items }];
}

function CrashChoices({ verb }: ChoicesProps): ReactNode {
  const chosen = useFaultTool((tool) => tool.fault);
  const [chosenWords] = NODE_FAULTS.filter(({ fault }) => fault === chosen).map(
    (one) => `${one.verb.toLowerCase()} ${one.object ? `its ${one.object}` : 'it'}`,
  );
  return (
    <>
      {verb === null ? (
        <MenuButton groups={nodeMenu} button={<Button look="primary">Choose a node</Button>} />
      ) : (
        <p role="status" ref={announceOnMount}>
          <span aria-hidden="true">{verb} a node to</span>
          <span className="visually-hidden">Choose a node to {chosenWords}.</span>
        </p>
      )}
      <span className={styles.faults}>
        {NODE_FAULTS.map(({ fault, verb: title, object, help }) => (
          <button
            key={fault}
            type="button"
            title={help}
            aria-pressed={fault === chosen}
            onClick={() => {
              chooseNodeFault(fault);
            }}
          >
            {title.toLowerCase()} <span>{object}</span>
          </button>
        ))}
      </span>
      {verb !== null && (
        <MenuButton groups={nodeMenu} button={<IconButton label={LIST_LABEL} icon={LIST_ICON} />} />
      )}
    </>
  );
}

function openList(): void {
  disarmTool();
  openPartitionDialog();
}

function PartitionChoices({ verb }: ChoicesProps): ReactNode {
  const chosen = useFaultTool((tool) => tool.side);
  const nodes = useLab(useShallow(presentNodes));
  const ownCount = useLab((state) => targetNodes(state).length);
  const [side, others] = [
    nodes.filter((id) => chosen.includes(id)),
    nodes.filter((id) => !chosen.includes(id)),
  ];
  if (verb === null) {
    return (
      <Button look="primary" onClick={openList}>
        Choose the sides
      </Button>
    );
  }
  const hasOthers = ownCount > side.length;
  const next = hasOthers ? `${verb} more nodes, or finish:` : 'Leave a node on the other side.';
  const instruction = side.length > 0 ? next : `${verb} the nodes of one side, or draw a line`;
  const isReady = side.length > 0 && hasOthers;
  return (
    <>
      <p className={styles.instruction} role="status" ref={announceOnMount}>
        {instruction}
      </p>
      <Button
        className={styles.confirm}
        look={isReady ? 'primary' : 'plain'}
        refusal={isReady ? null : 'Each side needs a node.'}
        onClick={() => {
          partition(side, others);
          disarmTool();
        }}
      >
        Cut off {side.length} {side.length === 1 ? 'node' : 'nodes'}
      </Button>
      <IconButton label={LIST_LABEL} icon={LIST_ICON} onClick={openList} />
    </>
  );
}
