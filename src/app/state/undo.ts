/**
 * Undo and redo in the system builder. The history of each system survives running it, and that of the system edited
 * last also survives a reload. Undo for inputs to a run is in `run/history.ts`.
 */
import { useState } from 'react';
import { checkScenario } from '../../scenario/schema';
import { emptyScenario, type Scenario } from '../../scenario/types';
import { fieldsOf, formText, keepText, recall, type Form } from './storage/storage';

interface Steps {
  past: readonly Scenario[];
  present: Scenario;
  future: readonly Scenario[];
}

const NAME = 'faultline.builder.steps';
const FORM: Form = { subject: 'steps', version: 1, migrations: {} };
/** About this many characters are stored for undo, and for redo, to leave space for the systems themselves. */
const STORED = 150_000;

const ofThisPage = new Map<string, Steps>();

/** A canonical text for comparing scenarios. It ignores the title and the order of fields. */
function textOf(scenario: Scenario): string {
  return JSON.stringify({ ...scenario, title: '' }, (_name, value: unknown) =>
    value === fieldsOf(value) ? Object.entries(fieldsOf(value)).sort(([a], [b]) => (a < b ? -1 : 1)) : value,
  );
}

function scenariosIn(stored: unknown): Scenario[] {
  return (Array.isArray(stored) ? stored : []).flatMap((one: unknown) => {
    const { nodes } = fieldsOf(one);
    if (Array.isArray(nodes) && nodes.length === 0) return emptyScenario();
    const checked = checkScenario(one);
    return checked.ok ? checked.value : [];
  });
}

function storedSteps(id: string): Steps | undefined {
  const stored = recall(NAME, FORM);
  const [present] = stored.id === id ? scenariosIn([stored.present]) : [];
  return present && { past: scenariosIn(stored.past), present, future: scenariosIn(stored.future) };
}

function nearest(steps: readonly Scenario[]): Scenario[] {
  let length = 0;
  return steps.filter((step) => length < STORED && (length += JSON.stringify(step).length) > 0);
}

/** Records a change made outside the builder, such as a card that was moved during a run, as an undo step. */
function caughtUp(steps: Steps | undefined, present: Scenario): Steps {
  if (!steps) return { past: [], present, future: [] };
  if (textOf(steps.present) === textOf(present)) return { ...steps, present };
  return { past: [steps.present, ...steps.past], present, future: [] };
}

/** Records a change made on another page as an undo step, even if the builder has no history yet. */
export function noteStep(id: string, before: Scenario, after: Scenario): void {
  ofThisPage.set(id, caughtUp(caughtUp(ofThisPage.get(id) ?? storedSteps(id), before), after));
}

export interface History {
  change: (next: Scenario) => void;
  undo: (() => void) | undefined;
  redo: (() => void) | undefined;
}

/** The undo history of a system. `past` and `future` begin with their nearest step. Undo does not change the title. */
export function useHistory(id: string, scenario: Scenario, onChange: (next: Scenario) => void): History {
  const [known, setKnown] = useState(() => caughtUp(ofThisPage.get(id) ?? storedSteps(id), scenario));
  const { past, future } = known.present === scenario ? known : caughtUp(known, scenario);
  const go = (before: Steps['past'], next: Scenario, after: Steps['future']): void => {
    const steps = { past: before, present: { ...next, title: scenario.title }, future: after };
    setKnown(steps);
    onChange(steps.present);
    ofThisPage.set(id, steps);
    keepText(NAME, formText({ ...steps, id, past: nearest(before), future: nearest(after) }, FORM));
  };
  const [[last, ...earlier], [next, ...later]] = [past, future];
  return {
    change: (changed) => {
      go([scenario, ...past], changed, []);
    },
    undo:
      last &&
      (() => {
        go(earlier, last, [scenario, ...future]);
      }),
    redo:
      next &&
      (() => {
        go([scenario, ...past], next, later);
      }),
  };
}
