/** The top bar's buttons while a user-built system runs: the resilience report, and *Edit* or a way back. */
import { ArrowLeft, Pencil } from 'lucide-react';
import { navigate } from 'wouter/use-hash-location';
import { withoutGuess } from '../../../scenario/system/guessed';
import { Button } from '../../../ui/button';
import { isChallengePath } from '../../state/address';
import { ReportButton } from '../../features/resilience/report-button';
import { currentKnobs, notify, splitTarget, useLab } from '../../state/run/store';
import { afterRunCloses } from '../../state/run/after-run';
import styles from './own.module.css';
import { changeScenario, editSystem, useOwnSystem } from '../../state/own-system';

/** Returns to the builder. Knob changes belong to the run, so a notice offers to copy them into the scenario. */
function returnToBuilder(): void {
  const changedKnobs = Object.entries(currentKnobs(useLab.getState()))
    .map(([target, value]) => [...splitTarget(target), value] as const)
    .filter(([name, param]) => name !== 'links' && param !== 'present')
    // Edits that were applied to the live run are in the scenario already.
    .filter(([name, param, value]) =>
      useOwnSystem
        .getState()
        .system.scenario.nodes.some(
          ({ id, group, params }) => [id, group].includes(name) && params?.[param] !== value,
        ),
    );
  editSystem();
  const { opened } = useOwnSystem.getState();
  if (changedKnobs.length === 0) return;
  const run = (): void => {
    if (useOwnSystem.getState().opened !== opened) return;
    const { scenario } = useOwnSystem.getState().system;
    const nodes = scenario.nodes.map((node) => {
      const nodeKnobs = changedKnobs.filter(([name]) => name === node.id || name === node.group);
      const params = Object.fromEntries(nodeKnobs.map(([, param, value]) => [param, value]));
      const confirmedNode = Object.keys(params).reduce(withoutGuess, node);
      return nodeKnobs.length > 0 ? { ...confirmedNode, params: { ...node.params, ...params } } : node;
    });
    changeScenario({ ...scenario, nodes });
  };
  afterRunCloses(() =>
    notify('You changed settings in the run.', 'calm', { title: 'Keep their values', run }),
  );
}

export function RunTools() {
  const back = useOwnSystem(({ from }) => from.back);
  return (
    <span className={styles.main}>
      <ReportButton />
      {back ? (
        <Button
          onClick={() => {
            navigate(back);
          }}
        >
          <ArrowLeft size={16} aria-hidden="true" /> Back to the {isChallengePath(back) ? 'challenge' : 'lab'}
        </Button>
      ) : (
        <Button aria-label="Edit" title="Edit the system" onClick={returnToBuilder}>
          <Pencil size={16} aria-hidden="true" /> <span className={styles.label}>Edit</span>
        </Button>
      )}
    </span>
  );
}
