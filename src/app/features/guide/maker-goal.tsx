/** The guide editor's form for a slide's goal: its bounds, the knobs that may be changed, and whether it can be met. */
import { useEffect, useMemo, useState } from 'react';
import { US_PER_S } from '../../../kernel/shared/time';
import { stopSetup, type Aim, type Goal, type Guide } from '../../../scenario/formats/guides/guide';
import { GUIDE_LIMITS } from '../../../scenario/formats/guides/guide-file';
import {
  allowedKnobs,
  fixedBecause,
  goalKnobs,
  isWithin,
  judgedWords,
  type Judged,
} from '../../../scenario/formats/guides/guide-goal';
import { announceOnMount } from '../../../ui/announce';
import { NumberInput } from '../../../ui/number-input';
import { Button } from '../../../ui/button';
import { lessonFor } from '../../state/lesson/store';
import { formatSince } from '../../../drawing/text/format';
import { isKnobRelevant } from '../../state/run/knob-spec';
import { knobValue, useLab } from '../../state/run/store';
import { runJob } from './run-job';
import styles from './dialogs.module.css';
import { withSpecs, labStateWithKnobs, faultContextOf } from './knob-specs';
import { formatKnobValue, knobLabel } from './knob-words';
import { candidateAims, describeGoal, suggestGoals, solveGoal, type Solution } from './goals';
import type { SlideChoice } from './make';
import type { SlideRowProps } from './maker-row';
import { guideLab } from './player';
import type { Knobs } from '../../state/guide';

type ChosenGoal = NonNullable<SlideChoice['goal']>;
type GoalContext = Pick<SlideRowProps, 'lab' | 'bare' | 'index' | 'fromUs'>;

/** The search for a solution begins when nothing has been changed for so long. */
const SEARCH_AFTER_MS = 400;

function evaluateGoal(
  { lab, bare: skeleton, index, fromUs }: GoalContext,
  chosen: ChosenGoal,
  knobs: Knobs,
): Promise<Judged | null> {
  const goal: Goal = { ...chosen, fromSec: fromUs / US_PER_S };
  const guide: Guide = {
    ...skeleton,
    stops: skeleton.stops.map((slide, i) => (i === index ? { ...slide, goal } : slide)),
  };
  return runJob('tryGoal', { lab: guideLab(lab), guide, index }, knobs);
}

const isSameMetric = (a: Aim | undefined, b: Aim | undefined): boolean =>
  a?.metric === b?.metric && a?.stat === b?.stat;

export function GoalForm({
  lab,
  bare: skeleton,
  index,
  fromUs,
  place: { us },
  choice: { goal },
  choose,
}: SlideRowProps) {
  const context = useMemo(() => ({ lab, bare: skeleton, index, fromUs }), [lab, skeleton, index, fromUs]);
  const [baseline, setBaseline] = useState<{
    at: GoalContext;
    aims: Aim[];
    figures: Judged['figures'];
    hung: number;
  } | null>(null);
  useEffect(() => {
    let isNewest = true;
    const state = useLab.getState();
    const aims = candidateAims(lessonFor(state), state.opened?.invariants ?? []);
    void evaluateGoal(context, { says: '', aims }, {}).then((judged) => {
      if (isNewest && judged) setBaseline({ at: context, aims, figures: judged.figures, hung: judged.hung });
    });
    return () => {
      isNewest = false;
    };
  }, [context]);
  const suggestions = baseline ? suggestGoals(baseline.aims, baseline.figures) : [];
  const defaultGoal = baseline?.at === context && goal?.aims.length === 0 ? suggestions[0] : undefined;
  useEffect(() => {
    if (defaultGoal) choose({ goal: { says: '', aims: defaultGoal.aims } });
  });
  const measured =
    goal?.aims.map(
      (aim) => baseline?.figures[baseline.aims.findIndex((one) => isSameMetric(one, aim))] ?? null,
    ) ?? [];
  const isMet = goal?.aims.every((aim, i) => isWithin(aim, measured[i] ?? null)) === true;
  const set = (change: Partial<ChosenGoal>): void => {
    if (goal) choose({ goal: { ...goal, ...change } });
  };
  return (
    <>
      <label>
        <span>Goal</span>
        <select
          aria-label={`Goal at slide ${index + 1}`}
          value={suggestions.findIndex(({ aims }) => isSameMetric(aims[0], goal?.aims[0]))}
          onChange={({ target }) => {
            const aims = suggestions[Number(target.value)]?.aims;
            choose({ goal: aims && { ...goal, says: '', aims } });
          }}
        >
          <option value={-1}>No goal</option>
          {suggestions.map(({ title }, i) => (
            <option key={i} value={i}>
              {title}
            </option>
          ))}
        </select>
      </label>
      {goal && goal.aims.length > 0 && (
        <>
          {goal.aims.map((aim, i) => (
            <BoundField
              key={`${aim.metric} ${aim.stat}`}
              aim={aim}
              set={(to) => {
                set({ says: '', aims: goal.aims.with(i, to) });
              }}
            />
          ))}
          {baseline?.at === context && (
            <div className={styles.callout} role="status" ref={announceOnMount}>
              <p>
                Unchanged, from {formatSince(fromUs)} to {formatSince(us)}:{' '}
                <b>
                  {judgedWords(
                    { ...goal, fromSec: 0 },
                    { isMet, figures: measured, hung: baseline.hung, refusal: null },
                  )}
                </b>
                .{' '}
                {isMet && (
                  <span className={styles.error}>
                    That meets the goal, so students have nothing to do. Choose another goal, or break
                    something.
                  </span>
                )}
              </p>
              {!isMet && <SolvabilityCheck at={context} goal={goal} set={set} />}
            </div>
          )}
          <label>
            <span>The goal in your words</span>
            <input
              value={goal.says}
              placeholder={describeGoal(goal.aims)}
              maxLength={GUIDE_LIMITS.caption}
              onChange={({ target }) => {
                set({ says: target.value });
              }}
            />
          </label>
          <AllowedKnobs at={context} goal={goal} set={set} />
        </>
      )}
    </>
  );
}

function BoundField({ aim, set }: { aim: Aim; set: (aim: Aim) => void }) {
  if (aim.stat === 'broken') return null;
  const boundName = aim.atLeast === undefined ? 'atMost' : 'atLeast';
  return (
    <label className={styles.check}>
      {boundName === 'atMost' ? 'At most' : 'At least'}
      <NumberInput
        min={0}
        max={1e15}
        value={aim[boundName] ?? null}
        onChange={(bound) => {
          if (bound !== null) set({ ...aim, [boundName]: bound });
        }}
      />
      {aim.says}
      {aim.stat === 'failed' && ' or hung'}
    </label>
  );
}

interface GoalSectionProps {
  at: GoalContext;
  goal: ChosenGoal;
  set: (change: Partial<ChosenGoal>) => void;
}

function setupOf({ lab, bare: skeleton, index }: GoalContext) {
  const { knobs, inputs } = stopSetup(lab, skeleton, index);
  return { own: knobs, trouble: faultContextOf(lab, inputs, skeleton.stops[index]?.atSec ?? 0) };
}

function AllowedKnobs({ at: context, goal: { knobs, most: maxChanges }, set }: GoalSectionProps) {
  const { trouble: faultContext } = setupOf(context);
  const all = withSpecs(goalKnobs(context.lab)).map((knob) => ({
    ...knob,
    why: fixedBecause(faultContext, knob.target),
  }));
  const locked = all.filter(({ why }) => why !== null);
  return (
    <>
      <div className={styles.twoColumns}>
        <select
          aria-label="Settings that students may change"
          value={knobs ? 'some' : 'any'}
          onChange={({ target }) => {
            set({ knobs: target.value === 'some' ? [] : undefined });
          }}
        >
          <option value="any">Students may change any setting</option>
          <option value="some">Only the settings that I tick</option>
        </select>
        <select
          aria-label="Number of settings that students may change"
          value={maxChanges ?? 0}
          onChange={({ target }) => {
            set({ most: Number(target.value) || undefined });
          }}
        >
          {['As many as they like', 'Only one', 'At most two', 'At most three'].map((label, i) => (
            <option key={i} value={i}>
              {label}
            </option>
          ))}
        </select>
      </div>
      {knobs && (
        <div className={styles.twoColumns}>
          {all.map(({ target, spec, why }) =>
            why !== null ? null : (
              <label key={target} className={styles.check}>
                <input
                  type="checkbox"
                  checked={knobs.includes(target)}
                  onChange={({ target: { checked } }) => {
                    set({ knobs: checked ? [...knobs, target] : knobs.filter((one) => one !== target) });
                  }}
                />
                {knobLabel({ target, spec })}
              </label>
            ),
          )}
        </div>
      )}
      <details>
        <summary>Students cannot remove the fault or the traffic</summary>
        <p className={styles.hint}>
          Each attempt has your faults, and must keep at least half of the successful requests.{' '}
          {locked.length > 0 && `These settings are locked: ${locked.map(knobLabel).join(', ')}.`}
        </p>
      </details>
    </>
  );
}

/** Looks for knobs that meet the goal, so that no class gets a task without a solution. */
function SolvabilityCheck({ at: context, goal, set }: GoalSectionProps) {
  const key = JSON.stringify({ ...goal, says: '' });
  const [found, setFound] = useState<{ key: string; at: GoalContext; best: Solution | null } | null>(null);
  useEffect(() => {
    let isNewest = true;
    const chosen = JSON.parse(key) as ChosenGoal;
    const { own: slideKnobs, trouble: faultContext } = setupOf(context);
    const knobs = withSpecs(allowedKnobs(faultContext, chosen));
    const lesson = lessonFor(useLab.getState());
    const search = async (): Promise<void> => {
      const best = await solveGoal({
        aims: chosen.aims,
        maxChanges: chosen.most ?? Infinity,
        fixKnobs: (lesson && 'cure' in lesson ? lesson.cure.knobs : undefined) ?? {},
        knobsWith: (changes) => {
          const state = labStateWithKnobs({ ...slideKnobs, ...changes });
          return knobs
            .filter(({ target, spec }) => isKnobRelevant(state, target, spec))
            .map(({ target, spec }) => ({ target, spec, value: knobValue(state, target) ?? spec.default }));
        },
        evaluate: async (changes) => (isNewest ? evaluateGoal(context, chosen, changes) : null),
      });
      if (isNewest) setFound({ key, at: context, best });
    };
    const timer = setTimeout(() => void search(), SEARCH_AFTER_MS);
    return () => {
      isNewest = false;
      clearTimeout(timer);
    };
  }, [context, key]);
  if (found?.key !== key || found.at !== context) return <p>Looking for a solution…</p>;
  const { best } = found;
  const changes = withSpecs(goalKnobs(context.lab)).flatMap((knob) => {
    const value = best?.knobs[knob.target];
    return value === undefined ? [] : [`“${knobLabel(knob)}” set to ${formatKnobValue(knob, value)}`];
  });
  if (!best || changes.length === 0)
    return (
      <p className={styles.error}>
        No setting was found that helps. Choose another goal, or allow more settings.
      </p>
    );
  const attempt = (
    <p>
      With {changes.join(', ')}: <b>{judgedWords({ ...goal, fromSec: 0 }, best.judged)}</b>.
    </p>
  );
  if (best.judged.isMet)
    return (
      <>
        {attempt}
        <p className={styles.success}>So the goal can be met.</p>
      </>
    );
  const aims = goal.aims.map((aim, i) => {
    const value = best.judged.figures[i] ?? 0;
    return isWithin(aim, value) ? aim : { ...aim, [aim.atLeast === undefined ? 'atMost' : 'atLeast']: value };
  });
  return (
    <>
      {attempt}
      <p className={styles.error}>No solution was found. That was the best attempt.</p>
      <Button
        onClick={() => {
          set({ says: '', aims });
        }}
      >
        Make that the goal
      </Button>
    </>
  );
}
