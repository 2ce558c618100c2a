/** Remembers user code that the watchdog has stopped, even across reloads. It runs again only when the user asks. */
import { isAlarm, KEPT_BUSY } from '../../../nodes/own-code/shared/watchdog';
import { labRevision } from '../../../scenario/formats/revision';
import type { Scenario } from '../../../scenario/system/types';
import { writeText, readText, removeText } from '../storage/storage';

const storageKeyOf = (scenario: Scenario): string =>
  `faultline.hung.${labRevision({ scenario, invariants: [] })}`;

/** The sentence with which this code was stopped, or null. */
export function alarmOf(scenario: Scenario): string | null {
  const stored = readText(storageKeyOf(scenario));
  return stored === null || isAlarm(stored) ? stored : KEPT_BUSY;
}

/** Records a problem if it is an alarm of the watchdog. @returns whether it is one */
export function noteHung(scenario: Scenario, problem: string): boolean {
  if (isAlarm(problem)) writeText(storageKeyOf(scenario), problem);
  return isAlarm(problem);
}

export function forgetHung(scenario: Scenario): void {
  removeText(storageKeyOf(scenario));
}
