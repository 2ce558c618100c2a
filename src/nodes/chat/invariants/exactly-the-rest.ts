import { screenInvariant } from './support/screens';

export const invariant = screenInvariant(
  {
    id: 'exactly-the-rest',
    title: 'No message is skipped',
    explain:
      'A device that reconnects gets exactly what it missed: it resumes with the sequence number after its last one.',
  },
  ({ line: { number }, nth }, { timeline: { shown } }) => {
    const before = shown.filter((one) => one.nth < nth);
    const last = Math.max(0, ...before.map(({ line }) => line.number));
    if (number <= last + 1) return null;
    return {
      says: `resumes with message ${number} after message ${last}`,
      earlier: before.find(({ line }) => line.number === last),
    };
  },
);
