import type { Opening } from '../../scenario/lab/types';
import type {
  KnobConditions,
  SettingDiagram,
  Variant,
  VariantFault,
  Variants,
} from '../../scenario/lab/variants';

export const FAILED = 'clients.requests.{failed,rejected,timedOut,dropped}';

const RETRYING: KnobConditions = { 'clients.retry': true, 'clients.retryAttempts': { above: 1 } };
const NO_BUDGET: KnobConditions = { ...RETRYING, 'clients.retryBudget': false };

const WITH_WAITS: Opening = {
  cards: ['clients', 'api'],
  opened: [{ id: 'clients', shows: ['attempts', 'backoff'], wide: 1.6, apart: 190 }, { id: 'api' }],
};

const SHORT_OUTAGE: VariantFault = {
  button: 'Fail the API for 1.2 s',
  inputs: ['0s..1.2s set api.failureRatio 1'],
};

export const retryBudget: Variant = {
  id: 'retry-budget',
  title: 'Retry budget',
  summary: 'New requests earn tokens and each retry costs one, so retries stop when the tokens run out.',
  knobs: { 'clients.retryBudget': true },
  when: { ...RETRYING, 'clients.retryBudget': true },
  code: ['judgeRetry', 'spend', 'backoffUs'],
};

export const noRetries: Variant = {
  id: 'no-retries',
  title: 'No retries',
  summary: 'A client makes one attempt, and passes any error or timeout on to its user.',
  knobs: { 'clients.retry': false },
  code: ['judgeRetry'],
};

export const variants: Variants = {
  title: 'Retry policy',
  figure: { says: 'requests failed', metric: FAILED, stat: 'count', toSec: 12 },
  list: [
    {
      id: 'immediate',
      title: 'Immediate retries',
      summary: 'A client sends a failed request again at once, until it has used all its attempts.',
      knobs: {},
      when: { ...NO_BUDGET, 'clients.retryBackoff': 'immediate' },
    },
    retryBudget,
    {
      id: 'exponential-backoff',
      title: 'Exponential backoff',
      summary: 'A client waits before each retry, and the wait doubles with every attempt, up to a cap.',
      knobs: { 'clients.retryBackoff': 'exponential', 'clients.retryBaseMs': 250 },
      when: { ...NO_BUDGET, 'clients.retryBackoff': 'exponential' },
      diagram: WITH_WAITS,
      fault: SHORT_OUTAGE,
      code: ['backoffUs', 'judgeRetry'],
    },
    {
      id: 'backoff-with-jitter',
      title: 'Backoff with jitter',
      summary: 'A client waits a random time before each retry, so clients that fail together retry apart.',
      keywords: ['full jitter'],
      knobs: { 'clients.retryBackoff': 'fullJitter', 'clients.retryBaseMs': 250 },
      when: { ...NO_BUDGET, 'clients.retryBackoff': ['fullJitter', 'equalJitter', 'decorrelatedJitter'] },
      diagram: WITH_WAITS,
      fault: SHORT_OUTAGE,
      code: ['backoffUs', 'judgeRetry'],
    },
    noRetries,
  ],
};

export const diagrams: SettingDiagram[] = [
  { when: { ...NO_BUDGET, 'clients.retryBackoff': 'fixed' }, diagram: WITH_WAITS },
];
