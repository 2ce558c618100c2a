/** Adds stored or submitted answers to the open guide. Where two differ, the one that the run proves right stays. */
import type { Guide } from '../../../scenario/formats/guides/guide';
import type { Judged, Rights } from '../../../scenario/formats/guides/guide-goal';
import type { Work } from '../../../scenario/formats/results/guide-result';
import { useGuide, type GuideState } from '../../state/guide';
import { useLab } from '../../state/run/store';
import { guideLab } from './player';
import { runJob } from './run-job';

/** What the run says of some answers. */
interface Judgement {
  right: Rights;
  judged: Readonly<Record<number, Judged>>;
}

/** Takes the answers that the user has not given yet. They show at once, before they are judged. */
export function fillInAnswers(work: Work): void {
  useGuide.setState(({ guesses, done, tries, turned, acts = [] }) => ({
    guesses: { ...work.guesses, ...guesses },
    done: [...new Set([...done, ...work.done])],
    tries: { ...work.tries, ...tries },
    turned: { ...work.tries, ...turned },
    acts: [...new Set([...acts, ...(work.acts ?? [])])],
  }));
}

/** @returns null when the worker has failed, or the guide was closed meanwhile */
export async function judgeAnswers(guide: Guide, work: Work): Promise<Judgement | null> {
  const { lab } = useLab.getState();
  if (!lab) return null;
  const plan = { lab: guideLab(lab), guide };
  const right = await runJob('rights', plan, null);
  const judged: Record<number, Judged> = {};
  for (const [index, knobs] of Object.entries(work.tries)) {
    const verdict = await runJob('tryGoal', { ...plan, index: Number(index) }, knobs);
    if (!verdict) return null;
    judged[Number(index)] = verdict;
  }
  return right && useGuide.getState().guide === guide ? { right, judged } : null;
}

/** A right guess replaces a wrong one, and an attempt that meets its goal replaces one that does not. */
export function takeBetterAnswers(work: Work, verdicts: Judgement): void {
  useGuide.setState((state): Partial<GuideState> => {
    const right = { ...verdicts.right, ...state.right };
    const isRight = (index: number, guess = -1): boolean => right[index]?.includes(guess) ?? false;
    const betterGuesses = pickBy(
      work.guesses,
      (index, guess) =>
        index in state.guesses && isRight(index, guess) && !isRight(index, state.guesses[index]),
    );
    const betterVerdicts = pickBy(verdicts.judged, (index, { isMet }) =>
      index in state.judged ? isMet && !state.judged[index]?.isMet : index in state.tries,
    );
    const betterTries = pickBy(work.tries, (index) => index in betterVerdicts);
    return {
      right,
      guesses: { ...state.guesses, ...betterGuesses },
      judged: { ...state.judged, ...betterVerdicts },
      tries: { ...state.tries, ...betterTries },
      turned: { ...state.turned, ...betterTries },
    };
  });
}

function pickBy<T>(
  bySlide: Readonly<Record<number, T>>,
  isPicked: (index: number, value: T) => boolean,
): Record<number, T> {
  return Object.fromEntries(
    Object.entries(bySlide).filter(([index, value]) => isPicked(Number(index), value)),
  );
}

/**
 * Shows a submitted result in a guide that has no other answers.
 * @returns whether the guide is still open
 */
export async function applyWork(guide: Guide, work: Work): Promise<boolean> {
  if (useGuide.getState().guide !== guide) return false;
  fillInAnswers(work);
  const verdicts = await judgeAnswers(guide, work);
  if (verdicts) takeBetterAnswers(work, verdicts);
  return verdicts !== null;
}
