import type { NodeSummary, Tone } from '../../display/index';
import type { LockClientState } from './state';

type Phase = LockClientState['phase'];

/** The phase of the client in words, with its colour. */
const CHIPS: Readonly<Record<Phase, { text: string; tone: Tone }>> = {
  resting: { text: 'idle', tone: 'muted' },
  locking: { text: 'waiting', tone: 'calm' },
  reading: { text: 'holds lock', tone: 'good' },
  working: { text: 'holds lock', tone: 'good' },
  stalled: { text: 'paused', tone: 'bad' },
  writing: { text: 'holds lock', tone: 'good' },
};

/** The steps of an update, in order. */
const STEPS: readonly Phase[] = ['locking', 'reading', 'working', 'writing'];

export function summary({ leasing, phase, read, done, note }: LockClientState): NodeSummary {
  const token = read?.token ?? leasing.lease.token;
  const at = STEPS.indexOf(phase === 'stalled' ? 'writing' : phase);
  return {
    headline: { value: done, unit: 'updates', help: 'updates confirmed by the storage' },
    chip: CHIPS[phase],
    leads: at > 0,
    meters: [
      { label: 'token', text: phase === 'resting' || token === null ? '–' : String(token) },
      { label: 'rejected', text: { metric: 'tooLate', stat: 'rate' }, unit: '/s' },
    ],
    slots: {
      label: 'lock, read, work, write',
      tones: STEPS.map((_, step): Tone => (step < at ? 'good' : step === at ? CHIPS[phase].tone : 'muted')),
      hidden: 0,
    },
    ...(note === '' ? {} : { note }),
  };
}
