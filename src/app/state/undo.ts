/**
 * Undo and redo in the system builder. The history of each system survives running it, and that of the system edited
 * last also survives a reload. Undo for inputs to a run is in `run/history.ts`.
 */
import { useState } from 'react';
import type { ShortScenario } from '../../scenario/formats/scenarios/short-form';
import { shortenScenario } from '../../scenario/formats/scenarios/shorten';
import type { Scenario } from '../../scenario/system/types';
import { fieldsOf, serializeVersioned, writeText, loadFields, type StorageFormat } from './storage/storage';
import { parseStoredScenario } from './storage/systems';

interface UndoStacks {
  past: readonly Scenario[];
  present: Scenario;
  future: readonly Scenario[];
}

const STORAGE_KEY = 'faultline.builder.steps';
const FORMAT: StorageFormat = { subject: 'steps', version: 1, migrations: {} };
/** About this many characters are stored for undo, and for redo, to leave space for the systems themselves. */
const MAX_STORED_CHARS = 150_000;

const stacksById = new Map<string, UndoStacks>();

/** A canonical text for comparing scenarios. It ignores the title and the order of fields. */
function canonicalText(scenario: Scenario): string {
  return JSON.stringify({ ...scenario, title: '' }, (_name, value: unknown) =>
    value === fieldsOf(value) ? Object.entries(fieldsOf(value)).sort(([a], [b]) => (a < b ? -1 : 1)) : value,
  );
}

function scenariosIn(stored: unknown): Scenario[] {
  return (Array.isArray(stored) ? stored : []).flatMap((one: unknown) => parseStoredScenario(one) ?? []);
}

function storedSteps(id: string): UndoStacks | undefined {
  const stored = loadFields(STORAGE_KEY, FORMAT);
  const [present] = stored.id === id ? scenariosIn([stored.present]) : [];
  return present && { past: scenariosIn(stored.past), present, future: scenariosIn(stored.future) };
}

function trimForStorage(steps: readonly Scenario[]): ShortScenario[] {
  let length = 0;
  return steps.flatMap((step) => {
    if (length >= MAX_STORED_CHARS) return [];
    // The full length counts, because it also bounds the time that each edit takes to store them.
    length += JSON.stringify(step).length;
    return shortenScenario(step);
  });
}

/** Records a change made outside the builder, such as a card that was moved during a run, as an undo step. */
function withPresent(steps: UndoStacks | undefined, present: Scenario): UndoStacks {
  if (!steps) return { past: [], present, future: [] };
  if (canonicalText(steps.present) === canonicalText(present)) return { ...steps, present };
  return { past: [steps.present, ...steps.past], present, future: [] };
}

function saveSteps(id: string, steps: UndoStacks): void {
  stacksById.set(id, steps);
  const [past, future] = [steps.past, steps.future].map(trimForStorage);
  const present = shortenScenario(steps.present);
  writeText(STORAGE_KEY, serializeVersioned({ id, present, past, future }, FORMAT));
}

/**
 * Records a change made on another page or in a dialog as an undo step, even if the builder has no history yet. A change
 * that takes the last one back counts as its undo.
 */
export function recordExternalEdit(id: string, before: Scenario, after: Scenario): void {
  const steps = withPresent(stacksById.get(id) ?? storedSteps(id), before);
  const last = steps.past.at(0);
  saveSteps(
    id,
    last && canonicalText(last) === canonicalText(after)
      ? { past: steps.past.slice(1), present: after, future: [before, ...steps.future] }
      : withPresent(steps, after),
  );
}

export interface History {
  change: (next: Scenario) => void;
  undo: (() => void) | undefined;
  redo: (() => void) | undefined;
}

/** The undo history of a system. `past` and `future` begin with their nearest step. Undo does not change the title. */
export function useBuilderHistory(
  id: string,
  scenario: Scenario,
  onChange: (next: Scenario) => void,
): History {
  const [stacks, setStacks] = useState(() => withPresent(stacksById.get(id) ?? storedSteps(id), scenario));
  // The resilience report records its edits while the builder is on screen.
  const latest = stacks.present === scenario ? stacks : (stacksById.get(id) ?? stacks);
  const { past, future } = latest.present === scenario ? latest : withPresent(latest, scenario);
  const moveTo = (before: UndoStacks['past'], next: Scenario, after: UndoStacks['future']): void => {
    const steps = { past: before, present: { ...next, title: scenario.title }, future: after };
    setStacks(steps);
    onChange(steps.present);
    saveSteps(id, steps);
  };
  const [[last, ...earlier], [next, ...later]] = [past, future];
  return {
    change: (changed) => {
      moveTo([scenario, ...past], changed, []);
    },
    undo:
      last &&
      (() => {
        moveTo(earlier, last, [scenario, ...future]);
      }),
    redo:
      next &&
      (() => {
        moveTo([scenario, ...past], next, later);
      }),
  };
}
