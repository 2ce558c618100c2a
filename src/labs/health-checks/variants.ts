import type { Opening } from '../../scenario/lab/types';
import type { Variant, Variants } from '../../scenario/lab/variants';
import { ENVOY, hangs, KUBERNETES, situations } from './situations';

export const lessonDiagram: Opening = {
  cards: ['clients', 'lb', 'db', 'recs', 'servers', 'ops'],
  columns: [1, 3, 1, 1],
  opened: [
    { id: 'lb', isSpare: true },
    { id: 'ops', wide: 1.5, hasLanes: true },
  ],
};

export const readiness: Variant = {
  id: 'readiness',
  title: 'Readiness checks',
  summary: 'A server that fails its readiness probes gets no requests until it passes them again.',
  brief: 'Removes servers that fail probes.',
  chooseWhen: { says: 'servers need time before they can serve', source: KUBERNETES },
  knobs: { 'ops.keepsUnready': false },
  when: { 'ops.keepsUnready': false, 'ops.restarts': false, 'lb.ejection': false },
  code: ['onReadinessProbe'],
};

export const outlierEjection: Variant = {
  id: 'outlier-ejection',
  title: 'Readiness, outlier ejection',
  summary:
    'The balancer counts failed requests, and ejects a server with too many, even if it passes its probes.',
  brief: 'Readiness, and ejects on errors.',
  chooseWhen: { says: 'a server can pass probes but fail requests', source: ENVOY },
  keywords: ['passive health checks', 'outlier detection'],
  knobs: { ...readiness.knobs, 'lb.ejection': true },
  when: { 'lb.ejection': true },
  fault: { button: 'Let requests hang at s2', inputs: hangs('s2') },
  code: ['requestEnded', 'onReadinessProbe'],
};

export const variants: Variants = {
  title: 'Checks',
  question: 'Which checks catch which failure?',
  situations,
  given: ['lb.ejectionMs'],
  list: [
    {
      id: 'none',
      title: 'Probes ignored',
      summary: 'No server is removed or restarted, so a broken one keeps getting requests.',
      brief: 'Never removes or restarts.',
      exception: { kind: 'baseline', says: 'Broken servers keep getting requests.' },
      waives: ['no-request-to-unready'],
      knobs: {},
      when: { ...readiness.when, 'ops.keepsUnready': true },
    },
    readiness,
    {
      id: 'readiness-and-liveness',
      title: 'Readiness and liveness',
      summary:
        'A server that is not ready gets no requests, and one that fails its liveness probes is restarted.',
      brief: 'Removes, and restarts stuck ones.',
      chooseWhen: { says: 'a process can hang without exiting', source: KUBERNETES },
      knobs: { ...readiness.knobs, 'ops.restarts': true, 'ops.livenessFailures': 2 },
      when: { ...readiness.when, 'ops.restarts': true },
      expectedFailures: [
        {
          of: ['never-all-restarted'],
          after: ['ops'],
          why: 'An orchestrator whose probes are lost restarts healthy servers. An experiment shows that.',
        },
      ],
      code: ['onLivenessProbe', 'onReadinessProbe'],
    },
    outlierEjection,
  ],
  figure: { says: 'requests failed', metric: 'errorsPerSec', stat: 'count' },
  otherTitle: 'Liveness only',
};
