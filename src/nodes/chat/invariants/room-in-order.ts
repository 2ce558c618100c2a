import { screenInvariant } from './support/screens';

export const invariant = screenInvariant(
  {
    id: 'room-in-order',
    title: 'All devices see the same order',
    explain:
      'Every device shows a room in sequence number order, and a number means the same message on all devices.',
  },
  (taken, { timeline: { shown } }, room) => {
    const { number, text } = taken.line;
    const rival = room
      .flatMap(({ timeline }) => timeline.shown)
      .find(({ line }) => line.number === number && line.text !== text);
    if (rival) return { says: `shows a second message with the number ${number}`, earlier: rival };
    const place = shown.indexOf(taken);
    const other = shown.find(({ line }, i) => (i < place ? line.number > number : line.number < number));
    if (!other) return null;
    const [low, high] = [Math.min(number, other.line.number), Math.max(number, other.line.number)];
    return { says: `shows message ${high} above message ${low}`, earlier: other };
  },
);
