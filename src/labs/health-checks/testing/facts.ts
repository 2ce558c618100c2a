import { expect } from 'vitest';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: [
    'kubernetes',
    'k8s',
    'kubernets',
    'my pods keep restarting',
    'CrashLoopBackOff',
    'healthcheck',
  ],
  storyNumbers: ({ open }) => [
    `After ${open('ops.readinessFailures')} such responses`,
    `After ${open('ops.livenessFailures')} failures`,
    `None of the ${open('servers.present')} servers`,
    `here ${open.sec('ops.probeIntervalMs') * open('ops.readinessFailures') + open.sec('ops.probeTimeoutMs')} s`,
    `this lab | ${open.sec('ops.probeIntervalMs')} s | ${open.sec('ops.probeTimeoutMs')} s | ${open('ops.readinessFailures')} | ${open('ops.readinessSuccesses')}`,
  ],
  otherStoryNumbers: 'third is, 2 questions, 2 possible, 503, 200, 7, 7.9 s, 8.3 s, 6.4 s, 7',
  laptopCaption: 'these time out',
  cardsAtSteps: (...steps) => {
    expect(steps.map(({ unused }) => unused('lb'))).toEqual([[], ['s2'], ['s1', 's2', 's3', 's4']]);
  },
};
