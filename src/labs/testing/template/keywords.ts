/** The words by which the search finds the lab. Each list has at least three. */
import type { LabWords } from '../../../scenario/lab/types';

export const words: LabWords = {
  keywords: ['queue limit', 'queue depth', 'queueing delay'],
  products: ['Tomcat', 'Jetty', 'Gunicorn'],
  symptoms: ['requests wait in a long queue', 'latency rises with the backlog', 'bursts are rejected'],
};
