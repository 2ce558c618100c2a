import { choice, real, ref, US_PER_S, type Context } from '../../../kernel/index';
import { FAULT_SETS, RECOVERY_US, WORKLOADS } from '../shared/rules';

export const MOST_PER_SEC = 100;

export const params = {
  nodes: ref({ title: 'Nodes', help: 'The group that the clients call.', restarts: true }),
  workload: choice({
    title: 'Workload',
    help: 'What the clients send, and the invariant that the responses must satisfy.',
    default: 'echo',
    restarts: true,
    options: WORKLOADS.map((value) => ({
      value,
      title: value,
      help: `The messages of the workload ${value}.`,
    })),
  }),
  ratePerSec: real({
    title: 'Request rate',
    help: 'Requests per second with seed 1. Other seeds have from a tenth to twice as many.',
    unit: '/s',
    min: 1,
    max: MOST_PER_SEC,
    default: 20,
    restarts: true,
  }),
  waitSec: real({
    title: 'Wait at the end',
    help: 'The time from the end of the requests to the final request.',
    unit: 's',
    min: RECOVERY_US / US_PER_S,
    max: 50,
    default: RECOVERY_US / US_PER_S,
    restarts: true,
  }),
  faults: choice({
    title: 'Faults to survive',
    help: 'After any other fault, a wrong response is reported and does not count.',
    default: 'all',
    restarts: true,
    options: Object.entries(FAULT_SETS).map(([value, { title }]) => ({
      value,
      title: value,
      help: `The exercise has ${title}.`,
    })),
  }),
};
export type Ctx = Context<typeof params>;
