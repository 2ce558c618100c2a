/** The two durable notes of a launch. Rules [SJ8] … in `SPEC.md`. */
import type { Job, SchedulerStep } from './schedule';

/** What the job store knows of a job. */
export type JobNotes = {
  readonly job: Job;
  /** All due times up to this instant are missed, launched, or about to be launched. */
  through: number;
  /** The due time `through` has the note *about to*, and not yet the note *launched*. */
  isOpen: boolean;
  /** The due time of the newest run with the note *about to*; null before the first. */
  lastRun: number | null;
};

/** [SJ8] Notes a step before anything is launched. @returns false for a note that has come before */
export function noteStep(notes: JobNotes, { through, last }: SchedulerStep): boolean {
  if (through <= notes.through) return false;
  notes.through = through;
  notes.isOpen = last === 'launched';
  if (notes.isOpen) notes.lastRun = through;
  return true;
}

/** [SJ9] Notes that the queue has the run. @returns false for a note that has come before */
export function noteLaunched(notes: JobNotes, due: number): boolean {
  if (!notes.isOpen || due !== notes.through) return false;
  notes.isOpen = false;
  return true;
}
