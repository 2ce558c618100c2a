/** Runs the open user-built system on the same page as a lab. */
import { useEffect } from 'react';
import { createLog } from '../../../run/shared/log';
import { labForOwnSystem } from '../../../run/shared/saved-moment';
import type { Lab } from '../../../scenario/lab/types';
import { OWN_LAB } from '../../../scenario/system/types';
import { forgetCustomPositions, useCustomPositions } from '../../diagram/canvas/stored-positions';
import { clearHistory } from '../../state/run/history';
import { loadWithRetry } from '../../state/run/load-with-retry';
import { defaultStartOf } from '../../state/run/run-position';
import { forgetLabId } from '../../state/run/store';
import { dismissSearchResult } from '../../state/run/find-failure';
import { LabPage } from '../running';
import { displayModeOf, isChallengePath } from '../../state/address';
import type { LabToOpen } from '../../features/share/open';
import { RunTools } from './run-tools';
import { rearrange, setRunChallenge, useOwnSystem } from '../../state/own-system';
import { TitleMenu } from './title-menu';

/** A file runs in the arrangement that the builder shows for it. */
async function withDrawing(lab: Lab): Promise<Lab> {
  if (lab.drawing ?? lab.opening ?? lab.scenario.copyOf) return lab;
  const [{ drawingOfFile }, { kinds }] = await loadWithRetry('The layout', () =>
    Promise.all([import('../builder/arrange'), import('../../state/kinds')]),
  );
  return { ...lab, drawing: drawingOfFile(kinds, lab.scenario) };
}

async function load(): Promise<LabToOpen> {
  const { system, from } = useOwnSystem.getState();
  const { scenario = system.scenario, seed = scenario.seed, knobs = {}, inputs, atUs, playing, back } = from;
  if (back && isChallengePath(back)) {
    const challenge = await (await import('../challenges/run-challenge')).challengeOfRun(back);
    if (useOwnSystem.getState().from === from) setRunChallenge(challenge);
  }
  const lab = await withDrawing(await labForOwnSystem(scenario));
  const defaults = defaultStartOf(lab, knobs);
  const log = createLog(inputs);
  const at =
    atUs === undefined ? defaults.at : { branch: log.current, us: atUs, events: Number.MAX_SAFE_INTEGER };
  const start = { spec: { ...defaults.spec, seed, log }, at, playing: playing ?? true };
  return { lab, start, brought: from.brought, onOpen: from.onOpen, loadDesign, back };
}

async function loadDesign(): Promise<Lab> {
  return withDrawing(await labForOwnSystem(useOwnSystem.getState().system.scenario));
}

/** Copies the position of a card that is moved during the run into the scenario. */
function syncCardPositions(): () => void {
  return useCustomPositions.subscribe((positions) => {
    if (displayModeOf(location.hash)[0] === 'embed') return;
    const { scenario } = useOwnSystem.getState().system;
    const nodes = scenario.nodes.map((node) => {
      const position = positions[node.id];
      return position ? { ...node, at: [position.x, position.y] as const } : node;
    });
    rearrange({ ...scenario, nodes });
  });
}

/**
 * Clears the state of the run. All user-built systems share one lab id, so it would otherwise leak into the next one.
 */
function forgetRun(): void {
  forgetCustomPositions();
  clearHistory();
  dismissSearchResult();
  forgetLabId();
}

export function RunningSystem() {
  useEffect(() => {
    const unsubscribe = syncCardPositions();
    return () => {
      unsubscribe();
      forgetRun();
    };
  }, []);
  return <LabPage labId={OWN_LAB} own={{ load, name: <TitleMenu />, tools: <RunTools /> }} />;
}
