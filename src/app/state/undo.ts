/** Undo and redo. The steps of a drawing outlast its runs, and those of the last one a reload. */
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
/** Characters that are stored of the past, and of the future: the storage is for the systems themselves. */
const STORED = 150_000;

const ofThisPage = new Map<string, Steps>();

/** The same text for the same drawing, whatever its title and the order of its fields. */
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

/** A change from outside, such as a card that was moved during a run, is a step too. */
function caughtUp(steps: Steps | undefined, present: Scenario): Steps {
  if (!steps) return { past: [], present, future: [] };
  if (textOf(steps.present) === textOf(present)) return { ...steps, present };
  return { past: [steps.present, ...steps.past], present, future: [] };
}

/** A change from another page is a step too, also when the builder has made none yet. */
export function noteStep(id: string, before: Scenario, after: Scenario): void {
  ofThisPage.set(id, caughtUp(caughtUp(ofThisPage.get(id) ?? storedSteps(id), before), after));
}

export interface History {
  change: (next: Scenario) => void;
  undo: (() => void) | undefined;
  redo: (() => void) | undefined;
}

/** Past and future begin with their nearest step. Undo leaves the title as it is. */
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
