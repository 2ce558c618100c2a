import { choice, int, onOff, ref } from '../../../kernel/index';

export const witnessParams = {
  replicas: ref({ title: 'Replicas', help: 'The group whose primary the witness chooses.', restarts: true }),
  leaseMs: int({
    title: 'Lease TTL',
    help: 'How long a primary can work without a response from the witness. Then another primary can be chosen.',
    unit: 'ms',
    min: 500,
    max: 600_000,
    default: 2000,
    low: 'a few lost messages would end the lease.',
    high: 'after a crash, no replica would accept writes for ten minutes.',
    logScale: true,
  }),
  failover: choice({
    title: 'Failover mode',
    help: 'What happens when the lease of the primary expires.',
    options: [
      { value: 'automatic', title: 'automatic', help: 'the witness chooses a new primary at once' },
      { value: 'manual', title: 'manual', help: 'an operator decides, with “Fail over”' },
    ],
    default: 'automatic',
  }),
  answers: int({
    title: 'Failover quorum',
    help: 'Number of replicas that must report their log position before the witness chooses one.',
    unit: '',
    min: 1,
    max: 100,
    default: 1,
  }),
  askMs: int({
    title: 'Response timeout',
    help: 'How long the witness waits for the response of a replica.',
    unit: 'ms',
    min: 10,
    max: 600_000,
    default: 400,
    logScale: true,
  }),
  picksAnyone: onOff({
    title: 'Promote the first to respond',
    help: 'The witness does not compare the log positions of the replicas.',
    default: false,
    breaks: 'the new primary can lack acknowledged writes that another replica has',
  }),
  promotesEarly: onOff({
    title: 'Ignore the unexpired lease',
    help: 'The witness chooses a new primary after half of the lease.',
    default: false,
    breaks: 'the old primary can still acknowledge writes while the new one does',
  }),
};
