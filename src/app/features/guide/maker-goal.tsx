/** The guide editor's form for a slide's goal: its bounds, the knobs that may be changed, and whether it can be met. */
import { useEffect, useMemo, useState } from 'react';
import { US_PER_S } from '../../../kernel/time';
import { stopSetup, type Aim, type Goal, type Guide } from '../../../scenario/guide';
import { GUIDE_LIMITS } from '../../../scenario/guide-file';
import {
  allowedKnobs,
  fixedBecause,
  goalKnobs,
  isWithin,
  judgedWords,
  type Judged,
} from '../../../scenario/guide-goal';
import { Button } from '../../../ui/button';
import { lessonFor } from '../../state/lesson/store';
import { formatSince } from '../../../ui/format';
import { isKnobRelevant } from '../../state/run/knob-spec';
import { knobValue, useLab } from '../../state/run/store';
import { runJob } from './do-job';
import styles from './dialogs.module.css';
import { knobLabel, formatKnobValue, withSpecs, labStateWithKnobs, faultContextOf } from './knob-specs';
import { candidateAims, describeGoal, suggestGoals, solveGoal, type Solution } from './goals';
import type { StopChoice } from './make';
import type { StopRowProps } from './maker-row';
import { guideLab } from './player';
import type { Knobs } from '../../state/guide';

type ChosenGoal = NonNullable<StopChoice['goal']>;
type GoalContext = Pick<StopRowProps, 'lab' | 'bare' | 'index' | 'fromUs'>;

/** The search for a solution begins when nothing has been changed for so long. */
const SEARCH_AFTER_MS = 400;

function evaluateGoal(
  { lab, bare, index, fromUs }: GoalContext,
  chosen: ChosenGoal,
  knobs: Knobs,
): Promise<Judged | null> {
  const goal: Goal = { ...chosen, fromSec: fromUs / US_PER_S };
  const guide: Guide = {
    ...bare,
    stops: bare.stops.map((stop, i) => (i === index ? { ...stop, goal } : stop)),
  };
  return runJob('tryGoal', { lab: guideLab(lab), guide, index }, knobs);
}

const isSameMetric = (a: Aim | undefined, b: Aim | undefined): boolean =>
  a?.metric === b?.metric && a?.stat === b?.stat;

export function GoalForm({
  lab,
  bare,
  index,
  fromUs,
  place: { us },
  choice: { goal },
  choose,
}: StopRowProps) {
  const at = useMemo(() => ({ lab, bare, index, fromUs }), [lab, bare, index, fromUs]);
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
    void evaluateGoal(at, { says: '', aims }, {}).then((judged) => {
      if (isNewest && judged) setBaseline({ at, aims, figures: judged.figures, hung: judged.hung });
    });
    return () => {
      isNewest = false;
    };
  }, [at]);
  const offers = baseline ? suggestGoals(baseline.aims, baseline.figures) : [];
  const first = baseline?.at === at && goal?.aims.length === 0 ? offers[0] : undefined;
  useEffect(() => {
    if (first) choose({ goal: { says: '', aims: first.aims } });
  });
  const figures =
    goal?.aims.map(
      (aim) => baseline?.figures[baseline.aims.findIndex((one) => isSameMetric(one, aim))] ?? null,
    ) ?? [];
  const isMet = goal?.aims.every((aim, i) => isWithin(aim, figures[i] ?? null)) === true;
  const set = (change: Partial<ChosenGoal>): void => {
    if (goal) choose({ goal: { ...goal, ...change } });
  };
  return (
    <>
      <select
        aria-label={`Goal at slide ${index + 1}`}
        value={offers.findIndex(({ aims }) => isSameMetric(aims[0], goal?.aims[0]))}
        onChange={({ target }) => {
          const aims = offers[Number(target.value)]?.aims;
          choose({ goal: aims && { ...goal, says: '', aims } });
        }}
      >
        <option value={-1}>No goal</option>
        {offers.map(({ title }, i) => (
          <option key={i} value={i}>
            Goal: {title}
          </option>
        ))}
      </select>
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
          {baseline?.at === at && (
            <div className={styles.callout} role="status">
              <p>
                With no setting changed, from {formatSince(fromUs)} to {formatSince(us)}:{' '}
                <b>
                  {judgedWords(
                    { ...goal, fromSec: 0 },
                    { isMet, figures, hung: baseline.hung, refusal: null },
                  )}
                </b>
                .{' '}
                {isMet ? (
                  <span className={styles.error}>
                    That meets the goal, so students have nothing to do. Choose another goal, or break
                    something.
                  </span>
                ) : (
                  'That misses the goal, so students have to act.'
                )}
              </p>
              {!isMet && <SolvabilityCheck at={at} goal={goal} set={set} />}
            </div>
          )}
          <label>
            The goal in your words
            <input
              value={goal.says}
              placeholder={describeGoal(goal.aims)}
              maxLength={GUIDE_LIMITS.caption}
              onChange={({ target }) => {
                set({ says: target.value });
              }}
            />
          </label>
          <AllowedKnobs at={at} goal={goal} set={set} />
        </>
      )}
    </>
  );
}

function BoundField({ aim, set }: { aim: Aim; set: (aim: Aim) => void }) {
  const [typed, setTyped] = useState<string | null>(null);
  if (aim.stat === 'broken') return null;
  const side = aim.atLeast === undefined ? 'atMost' : 'atLeast';
  return (
    <label className={styles.check}>
      {side === 'atMost' ? 'At most' : 'At least'}
      <input
        type="number"
        min={0}
        step="any"
        value={typed ?? aim[side]}
        onChange={({ target: { value, valueAsNumber } }) => {
          setTyped(value);
          if (valueAsNumber >= 0 && valueAsNumber <= 1e15) set({ ...aim, [side]: valueAsNumber });
        }}
        onBlur={() => {
          setTyped(null);
        }}
      />
      {aim.says}
      {aim.stat === 'failed' && ' or hung'}
    </label>
  );
}

interface PartProps {
  at: GoalContext;
  goal: ChosenGoal;
  set: (change: Partial<ChosenGoal>) => void;
}

function setupOf({ lab, bare, index }: GoalContext) {
  const { knobs, inputs } = stopSetup(lab, bare, index);
  return { own: knobs, trouble: faultContextOf(lab, inputs, bare.stops[index]?.atSec ?? 0) };
}

function AllowedKnobs({ at, goal: { knobs, most }, set }: PartProps) {
  const { trouble } = setupOf(at);
  const all = withSpecs(goalKnobs(at.lab)).map((knob) => ({
    ...knob,
    why: fixedBecause(trouble, knob.target),
  }));
  const fixed = all.filter(({ why }) => why !== null);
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
          value={most ?? 0}
          onChange={({ target }) => {
            set({ most: Number(target.value) || undefined });
          }}
        >
          {['As many as they like', 'Only one', 'At most two', 'At most three'].map((words, i) => (
            <option key={i} value={i}>
              {words}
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
          {fixed.length > 0 && `These settings are locked: ${fixed.map(knobLabel).join(', ')}.`}
        </p>
      </details>
    </>
  );
}

/** Looks for knobs that meet the goal, so that no class gets a task without a solution. */
function SolvabilityCheck({ at, goal, set }: PartProps) {
  const key = JSON.stringify({ ...goal, says: '' });
  const [found, setFound] = useState<{ key: string; at: GoalContext; best: Solution | null } | null>(null);
  useEffect(() => {
    let isNewest = true;
    const chosen = JSON.parse(key) as ChosenGoal;
    const { own, trouble } = setupOf(at);
    const knobs = withSpecs(allowedKnobs(trouble, chosen));
    const lesson = lessonFor(useLab.getState());
    const search = async (): Promise<void> => {
      const best = await solveGoal({
        aims: chosen.aims,
        most: chosen.most ?? Infinity,
        cure: (lesson && 'cure' in lesson ? lesson.cure.knobs : undefined) ?? {},
        knobsWith: (turned) => {
          const state = labStateWithKnobs({ ...own, ...turned });
          return knobs
            .filter(({ target, spec }) => isKnobRelevant(state, target, spec))
            .map(({ target, spec }) => ({ target, spec, value: knobValue(state, target) ?? spec.default }));
        },
        judge: async (turned) => (isNewest ? evaluateGoal(at, chosen, turned) : null),
      });
      if (isNewest) setFound({ key, at, best });
    };
    const timer = setTimeout(() => void search(), SEARCH_AFTER_MS);
    return () => {
      isNewest = false;
      clearTimeout(timer);
    };
  }, [at, key]);
  if (found?.key !== key || found.at !== at) return <p>Looking for a solution…</p>;
  const { best } = found;
  const turned = withSpecs(goalKnobs(at.lab)).flatMap((knob) => {
    const value = best?.knobs[knob.target];
    return value === undefined ? [] : [`${knobLabel(knob)} ${formatKnobValue(knob, value)}`];
  });
  if (!best || turned.length === 0)
    return (
      <p className={styles.error}>
        No setting was found that helps. Choose another goal, or allow more settings.
      </p>
    );
  const words = `${turned.join(', ')}: ${judgedWords({ ...goal, fromSec: 0 }, best.judged)}.`;
  if (best.judged.isMet)
    return (
      <p>
        <b>It can be met.</b> One solution is {words}
      </p>
    );
  const aims = goal.aims.map((aim, i) => {
    const figure = best.judged.figures[i] ?? 0;
    return isWithin(aim, figure)
      ? aim
      : { ...aim, [aim.atLeast === undefined ? 'atMost' : 'atLeast']: figure };
  });
  return (
    <>
      <p>
        <b className={styles.error}>No solution was found.</b> The best attempt was {words}
      </p>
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
