import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['cron', 'the nightly job didn’t run', 'airflow'],
  storyNumbers: ({ open, experiment }) => [
    `${open('schedulers.present')} schedulers compete`,
    `lead for ${open.sec('schedulers.ttlMs')} s`,
    `lasts ${open.sec('schedulers.ttlMs')} such minutes`,
    `${experiment('minute-zero')('job-store.reports')} hourly jobs`,
  ],
  otherStoryNumbers: `10000 teams, 7 jobs, 37000 runs, 2 times, 2 times, 2 times, 0, 27 share, 2 times,
    2 times`,
  lastingLoss: ['job-store.missed', '4s..12s crash s1', '4s..12s crash s2', '4s..12s crash s3'],
};
