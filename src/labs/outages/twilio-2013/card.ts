import type { OutageCard } from '../../../scenario/lab/types';

export const card: OutageCard = {
  title: 'Twilio, 18 July 2013',
  symptom: 'The billing database slows down',
  summary: 'Cards charged again and again',
};
