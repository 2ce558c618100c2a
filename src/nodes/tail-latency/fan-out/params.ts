import { int, onOff, real, ref } from '../../../kernel/index';
import { shapeParam } from '../../serving/distribution-params';
import { policyParams } from '../../serving/policies/flatten';
import { hedgeParams } from '../../serving/policies/hedge/params';

/** Its own switch says whether leaves are told, for copies and for all else. */
const { by, delayMs, percentile, limit, limitRatio } = hedgeParams;
const copyParams = { by, delayMs, percentile, limit, limitRatio };

export const fanOutParams = {
  leaves: ref({
    title: 'Leaves',
    help: 'The group of nodes that answer the parts, or a load balancer in front of them.',
    restarts: true,
    // Tied leaves tell each other what they have begun.
    meet: {
      when: [
        { param: 'hedge', is: [true] },
        { param: 'tied', is: [true] },
      ],
      together: 'replicas',
    },
  }),
  parts: int({
    title: 'Fan-out',
    help: 'Number of parts in an answer. Each part comes from a different leaf, if there are enough leaves.',
    unit: 'parts',
    min: 1,
    max: 2000,
    default: 4,
    high: 'a run cannot show more than 2,000 calls per request.',
    logScale: true,
  }),
  replicas: int({
    title: 'Replicas',
    help: 'Number of leaves that have the same part. One of them is chosen at random.',
    unit: 'leaves',
    min: 1,
    max: 1000,
    default: 2,
    high: 'a group of more than a thousand replicas should be split into several groups.',
    logScale: true,
    advice: [
      {
        below: 2,
        when: { param: 'hedge', is: [true] },
        says: 'The second request goes to the same leaf, which is already late.',
      },
    ],
  }),
  ...policyParams('hedge', copyParams, {
    type: 'switch',
    title: 'Hedged requests',
    help: 'When a part is late, a second leaf is asked too. The first answer counts.',
    default: false,
  }),
  tied: onOff({
    title: 'Tied requests',
    help: 'Both leaves know about each other. The leaf that starts first tells the other one to drop the request.',
    default: false,
    when: { param: 'hedge', is: [true] },
  }),
  cancels: onOff({
    title: 'Cancel unneeded work',
    help: 'Tells leaves to stop when an answer has arrived or the caller has given up.',
    default: true,
  }),
  goodEnough: onOff({
    title: 'Partial answers',
    help: 'Answers as soon as enough parts have arrived. Such answers count as degraded.',
    default: false,
  }),
  enough: int({
    title: 'Parts needed',
    help: 'Number of parts that are enough for an answer. If there are fewer parts, all of them are needed.',
    unit: 'parts',
    min: 1,
    max: 2000,
    default: 3,
    logScale: true,
    when: { param: 'goodEnough', is: [true] },
  }),
  partTimeoutMs: real({
    title: 'Part timeout',
    help: 'How long to wait for each request to a leaf. 0 sets no limit.',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 2000,
    logScale: true,
  }),
  workShape: {
    ...shapeParam('Work of a part', 'constant'),
    help: 'How much the work differs between parts. It is the same on every leaf, so a second request takes as long.',
  },
  countsErrors: onOff({
    title: 'Count errors as answers',
    help: 'Waits until all parts have ended, but does not check whether they succeeded.',
    default: false,
    breaks: 'an answer lacks parts without any warning',
  }),
};
