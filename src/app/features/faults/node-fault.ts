/** What the armed *Crash* tool does to a node. */
import type { Action } from '../../state/actions/action';
import { nodeActions } from '../../state/actions/actions';
import { disarmTool, type NodeFault } from '../../state/actions/fault-tool';
import { faultOf } from '../../../drawing/diagram/fault-labels';
import { notify, type LabState } from '../../state/run/store';

export const NODE_FAULTS: readonly { fault: NodeFault; verb: string; object?: string; help: string }[] = [
  { fault: 'crash', verb: 'Crash', object: 'host', help: 'Callers only notice when they time out.' },
  { fault: 'kill', verb: 'Kill', object: 'process', help: 'Its connections are reset or refused at once.' },
  { fault: 'slow', verb: 'Slow', help: 'Its work takes five times as long.' },
  { fault: 'isolate', verb: 'Isolate', help: 'It keeps running, but all its links are cut.' },
];

const RESTART = { fault: 'restart', verb: 'Restart', help: 'It restarts from the state on its disk.' };

/** The fault for the healthiest of these nodes, or a restart if all are down. Running it disarms the tool. */
export function nodeFaultAction(
  summaries: LabState['summaries'],
  ids: readonly string[],
  fault: NodeFault,
): (Action & { help: string; isRestart: boolean }) | null {
  const members = ids.flatMap((id) => summaries[id] ?? []);
  const node =
    members.find((one) => faultOf(one) === '') ?? members.find(({ life }) => life !== 'down') ?? members[0];
  const choice = node?.life === 'down' ? RESTART : NODE_FAULTS.find((one) => one.fault === fault);
  if (!node || !choice) return null;
  const id = `${choice.fault} ${node.id}`;
  const run = (): void => {
    const action = nodeActions(node, null)
      .flatMap(({ actions }) => actions)
      .find((one) => one.id === id);
    if (typeof action?.refusal === 'string') {
      notify(action.refusal);
      return;
    }
    action?.run();
    disarmTool();
  };
  return { id, title: `${choice.verb} ${node.id}`, help: choice.help, isRestart: choice === RESTART, run };
}
