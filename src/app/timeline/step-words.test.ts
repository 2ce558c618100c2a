import { expect, it } from 'vitest';
import { stepWords } from './step-words';

const timer = { kind: 'timer', text: 's3: election timer' } as const;
const send = (to: string) => ({ kind: 'send', text: `s3 sends ${to} a vote request` }) as const;

it('tells the event, its first message, and the number of the others', () => {
  expect(stepWords([send('s4'), send('s2'), send('s1'), timer])).toBe(
    'The election timer of s3 fires. s3 sends s1 a vote request, and 2 more messages.',
  );
});

it('prefers a change of mode to messages', () => {
  expect(stepWords([{ kind: 'mode', text: 's3: follower → candidate' }, send('s1'), timer])).toBe(
    'The election timer of s3 fires. s3: follower → candidate.',
  );
});

it('makes one sentence of an event without effects', () => {
  expect(stepWords([{ kind: 'drop', text: 'the probe is lost.' }])).toBe('The probe is lost.');
});
