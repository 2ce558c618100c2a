import { choice, int, onOff, real, ref } from '../../../kernel/index';
import { breakerParams } from '../../serving/policies/circuit-breaker/params';
import { policyParams } from '../../serving/policies/flatten';
import { retryParams } from '../../serving/policies/retry/params';

const canaryParams = {
  canary: ref({
    title: 'Canary',
    help: 'The instance with a new version. It gets a share of the requests to its service, and new rule files first.',
    talks: false,
  }),
  canaryRatio: real({
    title: 'Share of the canary',
    help: 'Share of the requests that go to the canary. With a small share checks know little; with a large one errors hit many.',
    unit: '',
    min: 0,
    max: 1,
    default: 0.1,
  }),
  judges: choice({
    title: 'Canary is judged by',
    help: 'Whose errors a check counts.',
    options: [
      { value: 'own', title: 'its own errors', help: 'only the requests of the canary' },
      {
        value: 'total',
        title: 'all errors',
        help: 'a mistake: the other instances of the service hide its errors',
      },
    ],
    default: 'own',
  }),
  errorLimitRatio: real({
    title: 'Error limit',
    help: 'A check with a larger share of errors is bad.',
    unit: '',
    min: 0,
    max: 1,
    default: 0.05,
  }),
  checkMs: real({
    title: 'Check interval',
    help: 'Time between two checks. Short checks see few requests; long ones let errors go on.',
    unit: 'ms',
    min: 100,
    max: 600_000,
    default: 3000,
    logScale: true,
  }),
  badChecks: int({
    title: 'Bad checks to roll back',
    help: 'After this number of bad checks in a row, the canary gets no more requests.',
    unit: 'checks',
    min: 1,
    max: 100,
    default: 3,
  }),
  leastRequests: int({
    title: 'Requests for a verdict',
    help: 'With fewer requests at the canary, the result of a check is not known. With 0, a canary without requests is good.',
    unit: 'requests',
    min: 0,
    max: 100_000,
    default: 10,
  }),
};

const fileParams = {
  staged: onOff({
    title: 'Files go to the canary first',
    help: 'A new rule file goes to all sidecars only after a good check. A bad check takes it back.',
    default: false,
  }),
  loadsUnchecked: onOff({
    title: 'Sidecars load any file',
    help: 'A sidecar loads a rule file without checking its size.',
    default: false,
    breaks: 'a file that is too large makes every request fail',
  }),
  forgetsFile: onOff({
    title: 'Files stay in memory only',
    help: 'A sidecar does not write its rule file to disk.',
    default: false,
    breaks: 'a sidecar that restarts and refuses the newest file has none',
  }),
};

export const controlParams = {
  services: ref({ title: 'Services', help: 'The groups whose sidecars belong to the mesh.', many: true }),
  leaseMs: real({
    title: 'Silence until removal',
    help: 'An instance whose sidecar has not reported for this time is taken out of the routes. Sidecars report twice a second.',
    unit: 'ms',
    min: 600,
    max: 600_000,
    default: 2000,
    low: 'instances would be removed between two reports.',
    logScale: true,
  }),
  certificateMs: real({
    title: 'Life of a certificate',
    help: 'A sidecar renews its certificate after half of this time. A short life leaves little time to repair the control plane; a long one helps a thief.',
    unit: 'ms',
    min: 1000,
    max: 86_400_000,
    default: 20_000,
    low: 'certificates would run out before they are renewed.',
    logScale: true,
  }),
  isPermissive: onOff({
    title: 'Accept plain calls',
    help: 'Sidecars also take requests from callers without a sidecar.',
    default: false,
    breaks: 'anybody in the network can call the services',
  }),
  ...canaryParams,
  ...fileParams,
  timeoutMs: real({
    title: 'Call timeout',
    help: 'How long a sidecar waits for the answer to one attempt.',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 1000,
    logScale: true,
  }),
  ...policyParams('retry', retryParams, {
    type: 'switch',
    title: 'Retry',
    help: 'Every sidecar repeats a failed call at another instance.',
    default: false,
  }),
  ...policyParams('breaker', breakerParams, {
    type: 'switch',
    title: 'Circuit breakers',
    help: 'Every sidecar stops calling a service that fails often.',
    default: false,
  }),
};
