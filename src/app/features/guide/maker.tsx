/** The guide editor, which turns the bookmarks of the current run into a guide. */
import { Plus } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import type { SuggestedQuestion, InputLog, RunSpec } from '../../../protocol/messages';
import type { Guide } from '../../../scenario/formats/guides/guide';
import { checkGuide, GUIDE_LIMITS, writeGuide } from '../../../scenario/formats/guides/guide-file';
import type { Lab } from '../../../scenario/lab/types';
import { Button } from '../../../ui/button';
import { openGuideMaker, useDialogs } from '../../state/dialogs';
import { formatMoment } from '../../../drawing/text/format';
import { useLab } from '../../state/run/store';
import { addBookmark } from '../timeline/bookmark-actions';
import { runJob } from './run-job';
import styles from './dialogs.module.css';
import {
  chosenSlides,
  goalStartUs,
  slideCandidatesOf,
  slideProblem,
  slidesOf,
  withTask,
  type SlideChoice,
} from './make';

import { SlideRow } from './maker-slide';
import { OtherDrafts } from './other-drafts';
import { guideLab } from './player';
import { GuideSharing } from './guide-sharing';
import { useDraft } from './use-draft';
import { addSlidesForGoal } from './goal-shortcut';

/** Shows the form once a run is open. */
export function GuideMaker() {
  const spec = useLab((state) => state.spec);
  const log = useLab((state) => state.log);
  const lab = useLab((state) => state.lab);
  return spec && log && lab && <Form spec={spec} log={log} lab={lab} />;
}

function Form({ spec, log, lab }: { spec: RunSpec; log: InputLog; lab: Lab }) {
  const labId = useLab((state) => state.labId);
  const { title, choices, moment, edit, offered, openDraft, isOpening } = useDraft(labId, spec, log);
  const name = title.trim() || spec.scenario.title.slice(0, GUIDE_LIMITS.title);
  const slides = useMemo(() => (moment ? slidesOf(moment, choices) : []), [moment, choices]);
  const checked = useMemo(
    () => moment && checkGuide(writeGuide({ ...moment, title: name, stops: slides })),
    [moment, name, slides],
  );
  const skeleton = useGuideSkeleton(slides);
  const suggestions = useSuggestedQuestions(lab, skeleton);
  const chosen = chosenSlides(log, choices);
  const problem = chosen.map((_, i) => slideProblem(slides[i], suggestions?.[i], i + 1)).find(Boolean);
  const choose = (us: number, change: SlideChoice): void => {
    edit((now) => ({ choices: { ...now.choices, [us]: { ...now.choices[us], ...change } } }));
  };
  const [selectedUs, setSelectedUs] = useState<number>();
  const selected = chosen.find(({ us }) => us === selectedUs) ?? chosen.at(-1);
  useRequestedGoal(
    slides.some(({ goal }) => goal),
    choose,
  );
  // The draft's run appears before its texts. A guide that was saved in between would lack them.
  if (isOpening) return <p role="status">Opening your draft…</p>;
  return (
    <div className={styles.stack}>
      {offered && (
        <Button className={styles.multiline} onClick={() => void openDraft(offered)}>
          Go on with your draft{offered.title && ` “${offered.title}”`}
        </Button>
      )}
      <OtherDrafts labId={labId} open={openDraft} />
      <label>
        <span>Title</span>
        <input
          value={title}
          placeholder={spec.scenario.title}
          maxLength={GUIDE_LIMITS.title}
          onChange={({ target }) => {
            edit(() => ({ title: target.value }));
          }}
        />
      </label>
      <ol className={styles.list} aria-label="Slides">
        {slideCandidatesOf(log).map((candidate) => {
          const index = chosen.findIndex(({ us }) => us === candidate.us);
          return (
            <SlideRow
              key={candidate.us}
              {...{ place: candidate, index, lab, bare: skeleton }}
              fromUs={goalStartUs(log, chosen, candidate.us)}
              offered={suggestions?.[index]}
              choice={choices[candidate.us] ?? {}}
              isSelected={candidate.us === selected?.us}
              select={() => {
                setSelectedUs(candidate.us);
              }}
              choose={(change) => {
                choose(candidate.us, change);
              }}
              setTask={(task) => {
                edit(() => ({ choices: withTask(log, choices, candidate.us, task) }));
                setSelectedUs(candidate.us);
              }}
            />
          );
        })}
      </ol>
      <AddSlide times={chosen.map(({ us }) => us)} onAdd={setSelectedUs} />
      {slides.length === 0 || !checked ? null : checked.ok && !problem ? (
        <GuideSharing own={checked.value} />
      ) : (
        <p className={styles.error} role="alert">
          {problem ?? (checked.ok ? '' : checked.problem)}
        </p>
      )}
    </div>
  );
}

/** Sets up a goal once, when the editor was opened for one. */
function useRequestedGoal(hasGoal: boolean, choose: (us: number, change: SlideChoice) => void): void {
  const wantsGoal = useDialogs(({ guideMaker }) => guideMaker === 'goal');
  useEffect(() => {
    if (!wantsGoal || useDialogs.getState().guideMaker !== 'goal') return;
    openGuideMaker('guide');
    if (hasGoal) return;
    void addSlidesForGoal().then((us) => {
      if (us !== undefined)
        choose(us, { goal: { says: '', aims: [] }, task: undefined, question: undefined });
    });
  });
}

function AddSlide({ times, onAdd }: { times: readonly number[]; onAdd: (us: number) => void }) {
  const nowUs = useLab(({ position }) => position.us);
  return times.includes(nowUs) ? (
    <p className={styles.hint}>For another slide, play the run or go to another moment on the timeline.</p>
  ) : (
    <Button
      onClick={() => {
        onAdd(nowUs);
        void addBookmark();
      }}
    >
      <Plus size={14} aria-hidden="true" /> Add a slide at {formatMoment(nowUs)}
    </Button>
  );
}

/** The guide reduced to its run, times and task inputs. It keeps its identity while only texts are edited. */
function useGuideSkeleton(stops: Guide['stops']): Guide {
  const text = JSON.stringify(
    stops.map(({ run, atSec, task }) => ({ run, atSec, caption: '', task: task && { ...task, says: '' } })),
  );
  return useMemo(() => ({ id: 'own', title: '', stops: JSON.parse(text) as Guide['stops'] }), [text]);
}

/** The questions that each slide can ask; undefined until the run has reported them. */
function useSuggestedQuestions(lab: Lab, guide: Guide): SuggestedQuestion[][] | undefined {
  const [result, setResult] = useState<{ guide: Guide; questions: SuggestedQuestion[][] } | null>(null);
  useEffect(() => {
    let isNewest = true;
    void runJob('questions', { lab: guideLab(lab), guide }, null).then((questions) => {
      if (isNewest && questions) setResult({ guide, questions });
    });
    return () => {
      isNewest = false;
    };
  }, [lab, guide]);
  return result?.guide === guide ? result.questions : undefined;
}
