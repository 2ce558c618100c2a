import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Job scheduler',
  family: 'systems',
  summary: 'Run each job once and on time, through scheduler crashes and daylight saving changes.',
  question: 'Why did the job not run?',
  order: 2,
};
