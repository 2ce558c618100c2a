/** Ranks databases for an application, by weighted criteria. Rules [CH1] … in `SPEC.md`. */
export { advise, PATHS } from './advice';
export type { Advice, Answers } from './advice';
export type { Candidate, Cost } from './questions';
