/** Code that the watchdog has stopped. It runs again only when the user asks for it, also after a reload. */
import { labRevision } from '../../scenario/revision';
import type { Scenario } from '../../scenario/types';
import { keepText, readText, removeText } from '../storage';

const nameOf = (scenario: Scenario): string => `faultline.hung.${labRevision({ scenario, invariants: [] })}`;

export function hasHung(scenario: Scenario): boolean {
  return scenario.programs !== undefined && readText(nameOf(scenario)) !== null;
}

export function noteHung(scenario: Scenario): void {
  keepText(nameOf(scenario), '1');
}

export function forgetHung(scenario: Scenario): void {
  removeText(nameOf(scenario));
}
