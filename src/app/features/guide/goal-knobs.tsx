/**
 * The form with the knobs of a goal. Changes take effect only when the user starts an attempt, which reruns the run.
 */
import { Play, Undo2 } from 'lucide-react';
import { useMemo, useState } from 'react';
import type { ParamValue } from '../../../protocol/messages';
import { stopSetup, type Goal, type Guide } from '../../../scenario/formats/guides/guide';
import { allowedKnobs, allowedWords, knobsProblem } from '../../../scenario/formats/guides/guide-goal';
import type { Lab } from '../../../scenario/lab/types';
import { counted } from '../../../scenario/text/wording';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { KnobControl } from '../panels/knob';
import { knobProblem, isKnobRelevant } from '../../state/run/knob-spec';
import { knobValue, useLab } from '../../state/run/store';
import styles from './dialogs.module.css';
import { withSpecs, labStateWithKnobs, faultContextOf } from './knob-specs';
import { tryGoal } from './player';
import { useGuide, type Knobs } from '../../state/guide';

const NO_KNOBS: Knobs = {};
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
  const changes = useGuide((state) => state.turned[index] ?? NO_KNOBS);
  const [search, setSearch] = useState('');
  const [rejection, setRejection] = useState<{ target: string; why: string | null } | null>(null);
  const { base, faultContext, knobs } = useMemo(() => {
    const { knobs: base, inputs } = stopSetup(lab, guide, index);
    const faultContext = faultContextOf(lab, inputs, guide.stops[index]?.atSec ?? 0);
    return { base, faultContext, knobs: withSpecs(allowedKnobs(faultContext, goal)) };
  }, [lab, guide, index, goal]);
  const [initial, current] = [labStateWithKnobs(base), labStateWithKnobs({ ...base, ...changes })];
  const setChanges = (to: Knobs): void => {
    useGuide.setState((state) => ({ turned: { ...state.turned, [index]: to } }));
  };
  const searchTerms = search.toLowerCase().split(/\s+/);
  const visibleKnobs = knobs.filter(({ target, section = '', spec }) => {
    const text = [target, section, spec.title, spec.help].join(' ').toLowerCase();
    // A short list shows inactive knobs too, because the goal may not include the knob that activates them.
    const isVisible =
      target in changes || isKnobRelevant(current, target, spec) || knobs.length <= MAX_WITHOUT_SEARCH;
    return isVisible && searchTerms.every((word) => text.includes(word));
  });
  const changeCount = Object.keys(changes).length;
  const problem = knobsProblem(faultContext, goal, changes);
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
      {visibleKnobs.map(({ target, section, spec }, i) => {
        const validate = (to: ParamValue): string | null => knobProblem(current, target, spec, to);
        const setValue = (to: ParamValue): void => {
          const why = validate(to);
          // Read from the store: clicking one knob blurs another's field, so both can change before the next render.
          const rest = Object.entries(useGuide.getState().turned[index] ?? NO_KNOBS).filter(
            ([one]) => one !== target,
          );
          setRejection({ target, why });
          if (why === null)
            setChanges({
              ...Object.fromEntries(rest),
              ...(to !== knobValue(initial, target) && { [target]: to }),
            });
        };
        return (
          <div key={target} data-knob={target}>
            {section !== undefined && section !== visibleKnobs[i - 1]?.section && (
              <h3 className={styles.section}>{section}</h3>
            )}
            <div className={classes(styles.knob, target in changes && styles.changed)}>
              <KnobControl
                spec={spec}
                value={knobValue(current, target) ?? spec.default}
                turn={setValue}
                problem={validate}
              />
              {rejection?.target === target && rejection.why !== null && (
                <p className={styles.error} role="alert">
                  {rejection.why}
                </p>
              )}
            </div>
          </div>
        );
      })}
      {visibleKnobs.length === 0 && <p className={styles.hint}>No setting matches “{search}”.</p>}
      <div className={classes(styles.actions, styles.sticky)}>
        <div className={styles.buttons}>
          <Button
            look="primary"
            refusal={problem}
            onClick={() => {
              onTry?.();
              void tryGoal(useGuide.getState().turned[index] ?? NO_KNOBS);
            }}
          >
            <Play size={14} aria-hidden="true" /> Try it
          </Button>
          {changeCount > 0 && (
            <Button
              onClick={() => {
                setChanges(NO_KNOBS);
              }}
            >
              <Undo2 size={14} aria-hidden="true" /> Reset all
            </Button>
          )}
          <span className={problem === null ? styles.hint : styles.error} role="status">
            {problem ?? `${counted(changeCount, 'setting')} changed`}
          </span>
        </div>
      </div>
    </div>
  );
}
