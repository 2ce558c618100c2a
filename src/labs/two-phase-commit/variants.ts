import type { Variant, Variants } from '../../scenario/lab/variants';
import { situations } from './situations';

const twoPhase: Variant = {
  id: 'two-phase',
  title: 'Two-phase commit',
  summary:
    'The participants vote, and the coordinator decides: one that has voted yes waits for the decision.',
  brief: 'In doubt, participants block.',
  chooseWhen: {
    says: 'a partition must not break atomicity',
    source: {
      title: 'Encyclopedia of Database Systems: Two-Phase Commit',
      url: 'https://doi.org/10.1007/978-1-4899-7993-3_713-2',
    },
  },
  usual: {
    title: 'Red Hat Data Grid: About Two Phase Commit',
    url: 'https://access.redhat.com/documentation/en-us/red_hat_data_grid/6.5/html/administration_and_configuration_guide/about_two_phase_commit_2pc',
  },
  knobs: {},
  when: { 'coordinator.protocol': 'twoPhase' },
};

export const threePhase: Variant = {
  id: 'three-phase',
  title: 'Three-phase commit',
  summary: 'A pre-commit round follows the vote, so the participants can decide without the coordinator.',
  brief: 'Pre-commits; decides on a timeout.',
  chooseWhen: {
    says: 'nodes crash, but the network never fails',
    source: {
      title: 'Encyclopedia of Database Systems: Three-Phase Commit',
      url: 'https://doi.org/10.1007/978-1-4614-8265-9_714',
    },
  },
  keywords: ['3PC'],
  expectedFailures: [
    {
      of: ['all-or-none'],
      why: 'Participants decide on a timeout, so the two sides of a partition can decide differently.',
    },
  ],
  knobs: { 'coordinator.protocol': 'threePhase' },
  figure: { says: 'votes in doubt', metric: '*.inDoubt', stat: 'last', isCost: true },
  code: ['takeOver'],
};

export const variants: Variants = {
  title: 'Protocol',
  question: 'Is a third phase worth it?',
  situations,
  list: [twoPhase, threePhase],
};
