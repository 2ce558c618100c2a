import type { Variant, Variants } from '../../scenario/lab/variants';

const code = ['nextStep'];

const skipMissed: Variant = {
  id: 'skip-missed-runs',
  title: 'Skip missed runs',
  summary: 'A run is launched only in the minute in which it is due, so a job waits for its next due time.',
  knobs: {},
  when: { 'schedulers.catchUp': 'none' },
  code,
};

export const runAll: Variant = {
  id: 'run-all',
  title: 'Run all',
  summary: 'The leader launches the overdue runs of each job one by one, the oldest first.',
  keywords: ['backfill missed runs'],
  knobs: { 'schedulers.catchUp': 'all' },
  code,
};

const runLatest: Variant = {
  id: 'run-latest',
  title: 'Run latest',
  summary: 'The leader merges the overdue runs of each job into one, and counts the others as missed.',
  keywords: ['coalesce missed runs'],
  knobs: { 'schedulers.catchUp': 'latest' },
  code,
};

export const variants: Variants = {
  title: 'Misfire policy',
  fault: { button: 'Crash the leader', inputs: ['0s crash $leader'] },
  list: [skipMissed, runAll, runLatest],
};
