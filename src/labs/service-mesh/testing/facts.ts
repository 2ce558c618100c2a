import { expect } from 'vitest';
import type { StepScene } from '../../../drawing/widgets/testing/scenes';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['istio', 'envoy', 'expired certificates', 'sidecars'],
  storyNumbers: ({ open, experiment }) => [
    `gets ${100 * open('control.canaryRatio')} % of the requests`,
    `error rate every ${open.sec('control.checkMs')} s`,
    `Here they live ${open.sec('control.certificateMs')} s`,
    `each make ${experiment('retries')('control.retryAttempts')} attempts`,
    `budget of ${100 * experiment('retries')('control.retryBudgetRatio')} %`,
  ],
  otherStoryNumbers: `3 things, 2025 a, 18, 2025, 10 instances, 0.5 its, 0.5 a, 2 hops, 24 hours, 0.5 their,
    2 %, 2 %, 3 layers, 1.2 calls, 1.73 in, 0.5 its, 2 times, 2 times`,
  cardsAtSteps: (broken, cured, price) => {
    const calls = ({ parts }: StepScene) =>
      ['web', 'orders', 'pay'].map((id) => parts(id)[0].lanes[0].bars.length);
    expect([broken, cured, price].map(calls)).toEqual([
      [1, 1, 1],
      [1, 1, 2],
      [3, 9, 27],
    ]);
    expect([broken, cured].map(({ said }) => said('pay', 'bank'))).toEqual([
      ['call fails'],
      ['call fails', 'retry'],
    ]);
    expect([broken, cured, price].flatMap(({ said }) => said('web', 'users'))).toEqual([
      'error',
      'response',
      'error',
    ]);
  },
};
