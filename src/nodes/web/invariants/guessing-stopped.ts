import { attackStopped } from './support/stopped';

export const invariant = attackStopped('guessing', {
  title: 'No password is guessed',
  explain: 'The attacker does not log in to the account of somebody else.',
  broken: () => 'The shop checked guess after guess, and the attacker logged in as alice.',
});
