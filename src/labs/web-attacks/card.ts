import type { LabCard } from '../../scenario/lab/types';

export const card: LabCard = {
  title: 'Web attacks',
  family: 'services',
  summary:
    'Try five attacks on a simulated shop, and see which defence stops which, and who else it rejects.',
  question: 'Which defence stops which attack?',
  order: 9,
};
