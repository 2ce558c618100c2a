import { expect } from 'vitest';
import type { StepScene } from '../../../drawing/widgets/testing/scenes';
import type { LabFacts } from '../../testing/lab-facts';

export const facts: LabFacts = {
  searchPhrases: ['SQL injection', 'XSS', 'we got hacked'],
  storyNumbers: ({ open }) => [`allows ${open('shop.wrongPerMinute')} wrong passwords`],
  otherStoryNumbers: '2 stride, 3 signatures',
  laptopCaption: 'typed',
  cardsAtSteps: (broken, cured, price) => {
    const lit = ({ of }: StepScene) => of('gates', 'shop')[0].table?.rows.filter(({ state }) => state).length;
    expect([broken, cured].map(lit)).toEqual([5, 0]);
    expect([broken, cured].map(({ said }) => said('shop', 'attacker'))).toEqual([['5 orders'], ['no order']]);
    expect(price.verdict('users')).toBe('Injected script runs!');
  },
  cardsAfterFault: {
    rule: 'the shop shows no search while no user reaches it',
    targets: ['users', 'shop'],
    check: ({ words }) => {
      expect(words('shop')).not.toContain('searched by');
    },
  },
};
