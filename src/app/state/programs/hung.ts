/** Remembers user code that the watchdog has stopped, even across reloads. It runs again only when the user asks. */
import { isAlarm, KEPT_BUSY } from '../../../nodes/own-code/guest/watchdog';
import { labRevision } from '../../../scenario/revision';
import type { Scenario } from '../../../scenario/types';
import { keepText, readText, removeText } from '../storage/storage';

const nameOf = (scenario: Scenario): string => `faultline.hung.${labRevision({ scenario, invariants: [] })}`;

/** The sentence with which this code was stopped, or null. */
export function alarmOf(scenario: Scenario): string | null {
  const kept = readText(nameOf(scenario));
  return kept === null || isAlarm(kept) ? kept : KEPT_BUSY;
}

/** Records a problem if it is an alarm of the watchdog. @returns whether it is one */
export function noteHung(scenario: Scenario, problem: string): boolean {
  if (isAlarm(problem)) keepText(nameOf(scenario), problem);
  return isAlarm(problem);
}

export function forgetHung(scenario: Scenario): void {
  removeText(nameOf(scenario));
}
