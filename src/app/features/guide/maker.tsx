/** The guide editor: a dialog that turns the bookmarks of the current run into a guide. */
import { Target } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { Link } from 'wouter';
import type { SuggestedQuestion, InputLog, RunSpec } from '../../../protocol/messages';
import type { Guide } from '../../../scenario/formats/guides/guide';
import { checkGuide, GUIDE_LIMITS, writeGuide } from '../../../scenario/formats/guides/guide-file';
import type { Lab } from '../../../scenario/lab/types';
import { Button } from '../../../ui/button';
import { Dialog } from '../../../ui/dialog';
import { closeDialogs } from '../../state/dialogs';
import { formatMoment } from '../../../drawing/text/format';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { openMoment } from '../share/open';
import { momentAt } from '../share/take';
import { addBookmark } from '../timeline/bookmark-actions';
import { runJob } from './run-job';
import styles from './dialogs.module.css';
import {
  isDraftOfRun,
  watchDrafts,
  saveGuideDraft,
  loadGuideDraft,
  otherDrafts,
  swapDraft,
  type Draft,
} from './draft';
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
import { guideLab } from './player';
import { GuideSharing } from './guide-sharing';
import { defaultFaultTitle, addSlidesForGoal } from './goal-shortcut';

const EMPTY_DRAFT: Draft = { title: '', choices: {} };

/** Shows the form once a run is open. */
export function GuideMaker() {
  const spec = useLab((state) => state.spec);
  const log = useLab((state) => state.log);
  const lab = useLab((state) => state.lab);
  return (
    <Dialog title="Make a guide" onClose={closeDialogs}>
      {spec && log && lab && <Form spec={spec} log={log} lab={lab} />}
    </Dialog>
  );
}

function Form({ spec, log, lab }: { spec: RunSpec; log: InputLog; lab: Lab }) {
  const nowUs = useLab(({ position }) => position.us);
  const labId = useLab((state) => state.labId);
  const [stored, setStored] = useState(() => loadGuideDraft(labId));
  const [draft, setDraft] = useState<Draft>(
    stored && isDraftOfRun(stored.moment, log) ? stored : EMPTY_DRAFT,
  );
  useEffect(
    () =>
      watchDrafts(labId, () => {
        const now = loadGuideDraft(labId);
        setStored(now);
        if (now && isDraftOfRun(now.moment, log)) setDraft((own) => (own === EMPTY_DRAFT ? now : own));
      }),
    [labId, log],
  );
  const { title, choices } = draft;
  const moment = useMemo(() => {
    const candidate = controller.resumePoint();
    return candidate && momentAt({ ...candidate, spec: { ...spec, log } }, null);
  }, [spec, log]);
  useEffect(() => {
    if (moment && draft !== EMPTY_DRAFT) saveGuideDraft(draft, moment);
  }, [draft, moment]);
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
    setDraft((now) => ({ ...now, choices: { ...now.choices, [us]: { ...now.choices[us], ...change } } }));
  };
  const [isOpening, setOpening] = useState(false);
  const openDraft: OpenDraft = async (saved, otherName) => {
    setOpening(true);
    const isOpen = await openMoment(saved.moment, 'Your draft').finally(() => {
      setOpening(false);
    });
    if (isOpen && otherName !== undefined) swapDraft(labId, otherName);
    if (isOpen) setDraft(saved);
  };
  // The draft's run appears before its texts. A guide that was saved in between would lack them.
  if (isOpening) return <p role="status">Opening your draft…</p>;
  return (
    <div className={styles.stack}>
      {stored && draft === EMPTY_DRAFT && (
        <Button className={styles.multiline} onClick={() => void openDraft(stored)}>
          Go on with your draft{stored.title && ` “${stored.title}”`}
        </Button>
      )}
      <OtherDrafts labId={labId} open={openDraft} />
      {slides.every(({ goal }) => !goal) && <GoalShortcut choose={choose} />}
      <p className={styles.hint}>
        A guide leads students through this run, and each bookmark is a slide. A slide can ask a question,
        give a task, or set a goal. For more slides, close this, go to a moment and bookmark it (B). To give a
        talk, close this and press <i>Add to talk</i>, in any labs.
      </p>
      <label>
        Title
        <input
          value={title}
          placeholder={spec.scenario.title}
          maxLength={GUIDE_LIMITS.title}
          onChange={({ target }) => {
            setDraft({ choices, title: target.value });
          }}
        />
      </label>
      <ol className={styles.stack}>
        {slideCandidatesOf(log).map((candidate) => {
          const index = chosen.findIndex(({ us }) => us === candidate.us);
          return (
            <SlideRow
              key={candidate.us}
              {...{ place: candidate, index, lab, bare: skeleton }}
              fromUs={goalStartUs(log, chosen, candidate.us)}
              offered={suggestions?.[index]}
              choice={choices[candidate.us] ?? {}}
              choose={(change) => {
                choose(candidate.us, change);
              }}
              setTask={(task) => {
                setDraft({ title, choices: withTask(log, choices, candidate.us, task) });
              }}
            />
          );
        })}
      </ol>
      {chosen.every(({ us }) => us !== nowUs) && (
        <Button onClick={() => void addBookmark()}>Add a slide here, at {formatMoment(nowUs)}</Button>
      )}
      {slides.length === 0 || !checked ? (
        <p className={styles.hint}>
          Have your students sent results? Paste them into <Link href="/class">Results of a class</Link>.
        </p>
      ) : checked.ok && !problem ? (
        <GuideSharing own={checked.value} />
      ) : (
        <p className={styles.error} role="alert">
          {problem ?? (checked.ok ? '' : checked.problem)}
        </p>
      )}
    </div>
  );
}

type OpenDraft = (
  draft: ReturnType<typeof otherDrafts>[number]['draft'],
  otherName?: string,
) => Promise<void>;

function OtherDrafts({ labId, open }: { labId: string; open: OpenDraft }) {
  return otherDrafts(labId).map((other) => (
    <Button key={other.name} className={styles.multiline} onClick={() => void open(other.draft, other.name)}>
      Switch to your other draft{other.draft.title && ` “${other.draft.title}”`}
    </Button>
  ));
}

function GoalShortcut({ choose }: { choose: (us: number, change: SlideChoice) => void }) {
  const faultTitle = useLab(defaultFaultTitle);
  const [isBusy, setBusy] = useState(false);
  const addGoal = async (): Promise<void> => {
    setBusy(true);
    const us = await addSlidesForGoal();
    if (us !== undefined) choose(us, { goal: { says: '', aims: [] }, task: undefined, question: undefined });
    setBusy(false);
  };
  return (
    <div className={styles.callout}>
      <Button look="primary" refusal={isBusy ? 'One moment.' : null} onClick={() => void addGoal()}>
        <Target size={14} aria-hidden="true" /> Set a task with a goal
      </Button>
      <p className={styles.hint}>
        Students see the fault, and change settings until the run meets your goal, such as “No request may
        fail”.
        {faultTitle !== undefined &&
          ` Nothing is broken yet, so the fault will be “${faultTitle}”. For another, close this and break something first.`}
      </p>
    </div>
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
