import type { Opening } from '../../scenario/lab/types';
import type {
  ExpectedFailure,
  KnobConditions,
  SettingDiagram,
  Variant,
  VariantFault,
  Variants,
} from '../../scenario/lab/variants';
import { FAILED, situations, SRE_BOOK, TOKEN_BUCKETS, TRANSIENT_FAULTS } from './situations';

const BACKOFF = {
  title: 'Brooker: What is Backoff For?',
  url: 'https://brooker.co.za/blog/2022/08/11/backoff.html',
};

const RETRYING: KnobConditions = { 'clients.retry': true, 'clients.retryAttempts': { above: 1 } };
const NO_BUDGET: KnobConditions = { ...RETRYING, 'clients.retryBudget': false };
const WITH_BUDGET: KnobConditions = { ...RETRYING, 'clients.retryBudget': true };
const JITTERED = ['fullJitter', 'equalJitter', 'decorrelatedJitter'];
const FULL_JITTER = { 'clients.retryBackoff': 'fullJitter', 'clients.retryBaseMs': 500 };

const WITH_WAITS: Opening = {
  cards: ['clients', 'api'],
  opened: [{ id: 'clients', shows: ['attempts', 'backoff'], wide: 1.6, apart: 190 }, { id: 'api' }],
};

const WITH_WAITS_AND_BUDGET: Opening = {
  cards: ['clients', 'api'],
  opened: [{ id: 'clients', shows: ['budget', 'backoff'], wide: 1.6, apart: 190 }, { id: 'api' }],
};

const SHORT_OUTAGE: VariantFault = {
  button: 'Fail the API for 1.2 s',
  inputs: ['0s..1.2s set api.failureRatio 1'],
};

const RETRY_STORM: ExpectedFailure = {
  of: ['errors'],
  why: 'Without a budget, retries keep the API overloaded after the fault has ended. That is the subject of the lab.',
};

export const retryBudget: Variant = {
  id: 'retry-budget',
  title: 'Retry budget',
  summary: 'Retries need tokens, which run out while many requests fail, so they cannot multiply the load.',
  brief: 'Retries at once while tokens last.',
  chooseWhen: { says: 'retries cannot wait, and a storm must end', source: TOKEN_BUCKETS },
  knobs: { 'clients.retryBudget': true },
  when: { ...WITH_BUDGET, 'clients.retryBackoff': ['immediate', 'fixed', 'exponential'] },
  code: ['judgeRetry', 'spend', 'backoffUs'],
};

export const noRetries: Variant = {
  id: 'no-retries',
  title: 'No retries',
  summary: 'A client makes one attempt, and passes any error or timeout on to its user.',
  brief: 'One attempt.',
  chooseWhen: { says: 'a layer above retries already', source: TRANSIENT_FAULTS },
  knobs: { 'clients.retry': false },
  code: ['judgeRetry'],
};

export const variants: Variants = {
  title: 'Retry policy',
  question: 'Which retry policy copes best?',
  situations,
  figure: { says: 'requests failed', metric: FAILED, stat: 'count', toSec: 12 },
  list: [
    {
      id: 'immediate',
      title: 'Immediate retries',
      summary: 'A client sends a failed request again at once, until it has used all its attempts.',
      brief: 'Sends again at once.',
      chooseWhen: { says: 'a user waits, and overload is unlikely', source: TRANSIENT_FAULTS },
      knobs: {},
      when: { ...NO_BUDGET, 'clients.retryBackoff': 'immediate' },
      expectedFailures: [RETRY_STORM],
    },
    retryBudget,
    {
      id: 'exponential-backoff',
      title: 'Exponential backoff',
      summary: 'A client waits before each retry, and the wait doubles with every attempt, up to a cap.',
      brief: 'Doubles the wait each time.',
      chooseWhen: { says: 'there are few clients', source: BACKOFF },
      knobs: { 'clients.retryBackoff': 'exponential', 'clients.retryBaseMs': 500 },
      when: { ...NO_BUDGET, 'clients.retryBackoff': 'exponential' },
      expectedFailures: [RETRY_STORM],
      diagram: WITH_WAITS,
      fault: SHORT_OUTAGE,
      code: ['backoffUs', 'judgeRetry'],
    },
    {
      id: 'backoff-with-jitter',
      title: 'Backoff with jitter',
      summary: 'A client waits a random time before each retry, so clients that fail together retry apart.',
      brief: 'Waits a random time.',
      chooseWhen: { says: 'many clients fail together', source: TRANSIENT_FAULTS },
      keywords: ['full jitter'],
      knobs: FULL_JITTER,
      when: { ...NO_BUDGET, 'clients.retryBackoff': JITTERED },
      expectedFailures: [RETRY_STORM],
      diagram: WITH_WAITS,
      fault: SHORT_OUTAGE,
      code: ['backoffUs', 'judgeRetry'],
    },
    {
      id: 'jitter-and-budget',
      title: 'Backoff, jitter and budget',
      summary: 'A client waits a random time before each retry, and stops retrying when its tokens run out.',
      brief: 'Random waits while tokens last.',
      chooseWhen: { says: 'you have no reason for another', source: BACKOFF },
      usual: SRE_BOOK,
      combines: ['backoff-with-jitter', retryBudget.id],
      knobs: { ...FULL_JITTER, ...retryBudget.knobs },
      when: { ...WITH_BUDGET, 'clients.retryBackoff': JITTERED },
      diagram: WITH_WAITS_AND_BUDGET,
      code: ['judgeRetry', 'backoffUs', 'spend'],
    },
    noRetries,
  ],
};

export const diagrams: SettingDiagram[] = [
  { when: { ...NO_BUDGET, 'clients.retryBackoff': 'fixed' }, diagram: WITH_WAITS },
];
