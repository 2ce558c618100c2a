/** Opens an exercise with the code that its address asks for: that of a link, the draft, or the starter. */
import { endUsOf } from '../../../exercises/fitting';
import type { Exercise } from '../../../exercises/list';
import { programAsMade } from '../../../exercises/moment';
import { UNTIL_US } from '../../../nodes/own-code/rules';
import { CODE_LAB, type Program } from '../../../scenario/types';
import type { SetFrame } from '../../features/film/shot';
import { closeTool, openTool, usePrefs } from '../../state/storage/prefs';
import { controller } from '../../state/run/controller';
import { notify, useLab } from '../../state/run/store';
import { displayModeOf, pathOf } from '../../state/address';
import { linkedCode } from '../../features/share/linked-code';
import { useShare } from '../../state/share';
import { WIDE_SCREEN } from '../../state/sheet';
import { useTimelineFocus } from '../../charts/slider/timeline-range';
import { useWhy } from '../../state/why/store';
import { keptCode, starterFor } from './drafts';
import { guardDraft } from './editing';
import { stopCheck } from './run-check';
import { BASELINE, useExercise } from '../../state/exercise';
import { followFindings, leaveRun, watch } from './watching';

/** A frame of another page does not get the visitor's draft. */
function ownCode(exercise: Exercise): Program {
  if (displayModeOf(location.hash)[0] !== 'embed') return keptCode(exercise.id) ?? starterFor(exercise);
  const film = window.frameElement?.hasAttribute('data-film') ? (window.frameElement as SetFrame) : null;
  return film?.shot.lab.scenario.programs?.main ?? { language: 'js', source: exercise.starter };
}

async function arrive(exercise: Exercise): Promise<void> {
  const { hash } = location;
  const read = await linkedCode(hash, exercise.id);
  if (hash !== location.hash || !pathOf(hash).startsWith(`/${CODE_LAB}${exercise.id}`)) return;
  const linked = read?.ok ? read.value : null;
  const program = linked
    ? programAsMade(exercise, linked.program, linked.moment?.revision ?? '')
    : ownCode(exercise);
  stopCheck();
  useExercise.setState(({ visit }) => ({
    exercise,
    program,
    linked,
    visit: visit + 1,
    check: null,
    tab: linked?.moment ? 'run' : 'code',
  }));
  const { seed, log } = linked?.moment ?? { ...BASELINE, log: null };
  const inputs = log?.branches.find(({ id }) => id === log.current)?.inputs ?? [];
  await watch({ program, trial: { seed, inputs }, failure: null }, log ? 'linked' : 'paused');
  // The desk and the verdict say what the link holds. Its banner is needed only for a warning.
  useShare.setState(({ arrival }) => ({ arrival: arrival?.warning ? arrival : null }));
  if (read?.ok === false) notify(read.problem, 'bad');
}

/** *Inspect* is open while a node is selected, unless another tool is. */
function followSelection(): () => void {
  let hasOpened = false;
  return useLab.subscribe(({ selection }, before) => {
    if (selection === before.selection) return;
    if (
      selection?.kind === 'node' &&
      matchMedia(WIDE_SCREEN).matches &&
      usePrefs.getState().tools.every((id) => id === 'more')
    ) {
      hasOpened = true;
      openTool('inspect');
    } else if (!selection && hasOpened) {
      hasOpened = false;
      closeTool('inspect');
    }
  });
}

/** The causes stand in the tool *More*. When they go, the editor gets its room back. */
function followWhy(): () => void {
  return useWhy.subscribe(({ chain }, before) => {
    if (before.chain && !chain) closeTool('more');
  });
}

/** The timeline ends with the run or its failure, and names the moment of the cause. */
function fitTimeline(): () => void {
  const end = useExercise.subscribe(({ watched }, before) => {
    if (watched === before.watched) return;
    const { atUs = watched ? endUsOf(watched.program) : UNTIL_US, cause } = watched?.failure ?? {};
    useTimelineFocus.setState({
      focus: { untilUs: atUs, flag: cause && { atUs: cause.atUs, text: 'that moment' } },
    });
  });
  return () => {
    end();
    useTimelineFocus.setState({ focus: null });
  };
}

/** @returns a function that leaves the exercise */
export function enterExercise(exercise: Exercise): () => void {
  const follow = (): void => void arrive(exercise);
  const ends = [guardDraft(exercise.id), followFindings(), followSelection(), followWhy(), fitTimeline()];
  // A tool that a lab has left open would hide the task.
  if (displayModeOf(location.hash)[0] !== 'embed') usePrefs.getState().tools.forEach(closeTool);
  controller.prepare();
  follow();
  window.addEventListener('hashchange', follow);
  return () => {
    window.removeEventListener('hashchange', follow);
    stopCheck();
    leaveRun();
    for (const end of ends) end();
    useShare.setState({ hasArrived: false });
    useExercise.setState({ exercise: null, check: null, watched: null });
  };
}
