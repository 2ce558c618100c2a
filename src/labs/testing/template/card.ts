/** What the gallery shows of the lab. */
import type { LabCard } from '../../../scenario/lab/types';

export const card: LabCard = {
  title: 'Lab template',
  family: 'traffic',
  summary: 'Limit the queue of a slow service, so that its requests do not time out.',
  question: 'Can Lab template keep up?',
  order: 100,
};
