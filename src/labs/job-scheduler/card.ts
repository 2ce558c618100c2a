import type { LabCard } from '../../scenario/types';

export const card: LabCard = {
  title: 'Job scheduler',
  family: 'systems',
  summary: 'Run each job once at its time, while schedulers crash and the clock changes for the summer.',
  question: 'Why did the job not run?',
  order: 2,
};
