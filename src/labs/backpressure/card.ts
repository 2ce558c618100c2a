import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Backpressure',
  family: 'traffic',
  summary:
    'Slow the sender down instead of using unbounded queues, and choose who waits and which data is lost.',
  question: 'Where does the work pile up?',
  order: 4,
};
