import { screenInvariant } from './support/screens';

export const invariant = screenInvariant(
  {
    id: 'shown-once',
    title: 'No message is shown twice',
    explain:
      'A device shows a message once, however often it was sent. The newest 60 messages of each device are compared.',
  },
  ({ line, nth }, { timeline: { shown } }) => {
    const earlier = shown.find((one) => one.nth < nth && one.line.text === line.text);
    if (!earlier) return null;
    return {
      says: `shows one message twice, as number ${earlier.line.number} and ${line.number}`,
      earlier,
    };
  },
);
