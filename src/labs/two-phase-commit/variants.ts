import type { Variant, Variants } from '../../scenario/lab/variants';

const twoPhase: Variant = {
  id: 'two-phase',
  title: 'Two-phase commit',
  summary:
    'The participants vote, and the coordinator decides: one that has voted yes waits for the decision.',
  knobs: {},
  when: { 'coordinator.protocol': 'twoPhase' },
};

export const threePhase: Variant = {
  id: 'three-phase',
  title: 'Three-phase commit',
  summary: 'A pre-commit round follows the vote, so the participants can decide without the coordinator.',
  keywords: ['3PC'],
  knobs: { 'coordinator.protocol': 'threePhase' },
  figure: { says: 'votes in doubt', metric: '*.inDoubt', stat: 'last', isCost: true },
  code: ['takeOver'],
};

export const variants: Variants = { title: 'Protocol', list: [twoPhase, threePhase] };
