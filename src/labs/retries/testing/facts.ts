import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: [
    'retry storm',
    'exponential backoff',
    'we fixed the bug but the service is still down',
    'retrying',
  ],
  storyNumbers: ({ variant }) => [
    `holds ${variant('retry-budget')('clients.retryBudgetTokens')} tokens in the lesson`,
  ],
  otherStoryNumbers: `tenth of, 100 clients, 0.5 its, 3 attempts, 3 layers, 27 calls, 2 bugs, 4.9 s, 7,
    0.2 s, 2 times, 100 in`,
  essayNumbers: ({ figure }) => [
    `a ${100 * figure('retry')('api.failureRatio')} % chance`,
    `up to ${figure('retry')('clients.retryAttempts')} attempts`,
    `has ${figure('backoff')('clients.retryAttempts')} attempts to spend`,
    `may make ${figure('jitter')('clients.retryAttempts')} attempts`,
    `${figure('jitter')('api.queueCapacity')} in its queue`,
    `an attempt after ${figure('storm').sec('clients.timeoutMs')} seconds`,
    `make ${figure('storm')('clients.ratePerSec')} calls a second and the server can handle ${figure('storm').capacity('api')}`,
    `bucket holds ${figure('budget')('clients.retryBudgetTokens')}`,
  ],
  otherEssayNumbers: `3 seconds, 10 minutes, thousand calls, 300 would, 27 with, 3 errors, 8 seconds,
    4 attempts, 5 seconds, 3 seconds, 2, 4, 4 attempts, 20 call, 5 requests, 20, fifteen, 10, 5, 11 seconds,
    fifth of, 5 clients, 2, 60 %, 3 seconds, 3 attempts, fifteen calls, 3 attempts, 9 requests, 5, 2015 a,
    3 hours, 3 calls, 3 attempts, 9 requests, 3 requests, 5 a, 1.7 calls, 0.5 calls, 2, 40 %, 3 attempts,
    third of, 3 layers, 3 attempts, 27 requests, tenth of, 3 calls, 10 can, 3.3 requests, 9, 10 %, 3 times,
    1.1 times, 20 calls, 5 more, 5 seconds, 4 is, 2 seconds, 5 fail, 6 seconds, 2 times, 4, 10 more,
    2 seconds, 0.5 as, 2 times`,
  cardsAtSteps: (broken, cured, price) => {
    expect(broken.of('seats', 'api')[0].seats[0]?.look).toBe('gone');
    expect(cured.of('seats', 'api')[0].queue.gone).toBe(0);
    expect(cured.count('clients.requests.completed', 2)).toBeGreaterThan(
      10 * broken.count('clients.requests.completed', 2),
    );
    expect(price.of('vessel', 'clients')[0].level).toBeLessThan(3);
  },
};
