/**
 * The form with the knobs of a goal. Changes take effect only when the user starts an attempt, which reruns the run.
 */
import { Play, Undo2 } from 'lucide-react';
import { useMemo, useState } from 'react';
import type { ParamValue } from '../../../protocol/messages';
import { stopSetup, type Goal, type Guide } from '../../../scenario/guide';
import { allowedKnobs, allowedWords, knobsProblem } from '../../../scenario/guide-goal';
import type { Lab } from '../../../scenario/types';
import { counted } from '../../../scenario/wording';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { KnobControl } from '../panels/knob';
import { knobProblem, isKnobRelevant } from '../../state/run/knob-spec';
import { knobValue, useLab } from '../../state/run/store';
import styles from './dialogs.module.css';
import { withSpecs, labStateWithKnobs, faultContextOf } from './knob-specs';
import { tryGoal } from './player';
import { useGuide, type Knobs } from '../../state/guide';

const NONE: Knobs = {};
/** A longer list gets a search field. */
const MAX_WITHOUT_SEARCH = 8;

export function GoalKnobs({ onTry }: { onTry?: () => void }) {
  const guide = useGuide((state) => state.guide);
  const index = useGuide((state) => state.index);
  const lab = useLab((state) => state.lab);
  const goal = guide?.stops[index]?.goal;
  return guide && goal && lab && <KnobList key={index} {...{ guide, index, goal, lab, onTry }} />;
}

function KnobList({
  guide,
  index,
  goal,
  lab,
  onTry,
}: {
  guide: Guide;
  index: number;
  goal: Goal;
  lab: Lab;
  onTry?: () => void;
}) {
  const turned = useGuide((state) => state.turned[index] ?? NONE);
  const [search, setSearch] = useState('');
  const [rejected, setRejected] = useState<{ target: string; why: string | null } | null>(null);
  const { own, trouble, knobs } = useMemo(() => {
    const { knobs: own, inputs } = stopSetup(lab, guide, index);
    const trouble = faultContextOf(lab, inputs, guide.stops[index]?.atSec ?? 0);
    return { own, trouble, knobs: withSpecs(allowedKnobs(trouble, goal)) };
  }, [lab, guide, index, goal]);
  const [before, now] = [labStateWithKnobs(own), labStateWithKnobs({ ...own, ...turned })];
  const set = (to: Knobs): void => {
    useGuide.setState((state) => ({ turned: { ...state.turned, [index]: to } }));
  };
  const words = search.toLowerCase().split(/\s+/);
  const shown = knobs.filter(({ target, section = '', spec }) => {
    const text = [target, section, spec.title, spec.help].join(' ').toLowerCase();
    // A short list shows inactive knobs too, because the goal may not include the knob that activates them.
    const isVisible =
      target in turned || isKnobRelevant(now, target, spec) || knobs.length <= MAX_WITHOUT_SEARCH;
    return isVisible && words.every((word) => text.includes(word));
  });
  const count = Object.keys(turned).length;
  const problem = knobsProblem(trouble, goal, turned);
  return (
    <div className={styles.stack}>
      <p>
        <b>{goal.says}</b> {allowedWords(goal)} The traffic and the fault stay as they are.
      </p>
      {knobs.length > MAX_WITHOUT_SEARCH && (
        <input
          type="search"
          placeholder="Search settings"
          aria-label="Search settings"
          value={search}
          onChange={({ target }) => {
            setSearch(target.value);
          }}
        />
      )}
      {shown.map(({ target, section, spec }, i) => {
        const problemOf = (to: ParamValue): string | null => knobProblem(now, target, spec, to);
        const turn = (to: ParamValue): void => {
          const why = problemOf(to);
          // Read from the store: clicking one knob blurs another's field, so both can change before the next render.
          const rest = Object.entries(useGuide.getState().turned[index] ?? NONE).filter(
            ([one]) => one !== target,
          );
          setRejected({ target, why });
          if (why === null)
            set({ ...Object.fromEntries(rest), ...(to !== knobValue(before, target) && { [target]: to }) });
        };
        return (
          <div key={target} data-knob={target}>
            {section !== undefined && section !== shown[i - 1]?.section && (
              <h3 className={styles.section}>{section}</h3>
            )}
            <div className={classes(styles.knob, target in turned && styles.changed)}>
              <KnobControl
                spec={spec}
                value={knobValue(now, target) ?? spec.default}
                turn={turn}
                problem={problemOf}
              />
              {rejected?.target === target && rejected.why !== null && (
                <p className={styles.error} role="alert">
                  {rejected.why}
                </p>
              )}
            </div>
          </div>
        );
      })}
      {shown.length === 0 && <p className={styles.hint}>No setting matches “{search}”.</p>}
      <div className={classes(styles.actions, styles.sticky)}>
        <div className={styles.buttons}>
          <Button
            look="primary"
            refusal={problem}
            onClick={() => {
              onTry?.();
              void tryGoal(useGuide.getState().turned[index] ?? NONE);
            }}
          >
            <Play size={14} aria-hidden="true" /> Try it
          </Button>
          {count > 0 && (
            <Button
              onClick={() => {
                set(NONE);
              }}
            >
              <Undo2 size={14} aria-hidden="true" /> Reset all
            </Button>
          )}
          <span className={problem === null ? styles.hint : styles.error} role="status">
            {problem ?? `${counted(count, 'setting')} changed`}
          </span>
        </div>
      </div>
    </div>
  );
}
