/** The detail view of account users: the phone of one who moves money, and waits for the new balance. */
import { US_PER_S } from '../../../kernel/index';
import type { Arrow } from '../../display/details/arrows';
import { defineDetail, type Period, type Watched } from '../../display/details/contract';
import type { Screen, ScreenItem } from '../../display/details/screen';
import { euros, grouped, lasting } from '../../wording/phrases';
import { accountPeriod, accountSeen, balanceOf, type SeenAccount } from '../account-seen';

/** A response that takes longer is slow, also if it waited in a queue and not for a replay. */
const FAST_US = US_PER_S / 2;

function endOf({
  answer,
  askedUs,
  failedUs,
  isSlow,
  isWrong,
  sumCents,
}: SeenAccount): [ScreenItem[], Screen['verdict']] {
  const balance = { form: 'value', small: 'Your balance' } as const;
  if (failedUs !== undefined) return [[], { text: 'Your request failed.', stress: 'hurts' }];
  if (!answer)
    return [[{ ...balance, text: 'No response', state: 'waits' }], { text: 'You wait.', stress: 'warns' }];
  const shown = { ...balance, text: balanceOf(answer.balanceCents) };
  if (isWrong)
    return [
      [{ ...shown, end: `should be ${balanceOf(sumCents)}`, state: 'harm' }],
      { text: 'The balance is wrong.', stress: 'hurts' },
    ];
  if (!isSlow && answer.atUs - askedUs < FAST_US)
    return [[shown], { text: 'A fast response.', stress: 'calm' }];
  const wait = {
    form: 'value',
    small: 'You waited',
    text: lasting(answer.atUs - askedUs),
    state: 'harm',
  } as const;
  return [[wait, shown], { text: 'A slow response.', stress: 'hurts' }];
}

function screen(seen: Watched): Screen {
  const empty = { is: 'screen', title: 'Your account', of: '', who: 'one user' } as const;
  const account = accountSeen(seen);
  if (account?.user !== seen.node.id || !('cents' in account.body)) return { ...empty, items: [] };
  const { kind, cents, stream } = account.body;
  const [items, verdict] = endOf(account);
  const small =
    account.answer?.accepted === false ? 'Rejected' : kind === 'deposit' ? 'You deposit' : 'You withdraw';
  const text = kind === 'deposit' ? `+${euros(cents)}` : euros(-cents);
  const failure = account.failedUs !== undefined && ({ end: 'failed', state: 'harm' } as const);
  return {
    ...empty,
    who: `the user of ${stream}`,
    items: [{ form: 'value', small, text, ...failure }, ...items],
    verdict,
  };
}

/** What the store has sent to a service that did not know the account. */
function loadOf({ load, store, service, isSlow }: SeenAccount): Arrow[] {
  if (!load) return [];
  const events = `${grouped(load.events.length)} ${load.events.length === 1 ? 'event' : 'events'}`;
  const text = load.snapshot ? `the snapshot and ${events}|${events}` : `all ${events}|${events}`;
  return [{ from: store, to: service, text, look: isSlow ? 'wrong' : 'answers', across: 0.35 }];
}

function arrows(seen: Watched): Arrow[] {
  const account = accountSeen(seen);
  if (account?.user !== seen.node.id || !('cents' in account.body)) return [];
  const { user, service, body, answer, isWrong, isSlow } = account;
  const text = body.kind === 'deposit' ? `+${euros(body.cents)}` : euros(-body.cents);
  const sent: Arrow = { from: user, to: service, text, look: 'asks' };
  if (!answer) return [sent, ...loadOf(account)];
  const look = isWrong || isSlow ? 'wrong' : 'answers';
  const answered: Arrow = { from: service, to: user, text: balanceOf(answer.balanceCents), look };
  return [sent, isSlow ? { ...answered, note: 'after the replay' } : answered, ...loadOf(account)];
}

function follows(seen: Watched): string | undefined {
  const body = accountSeen(seen)?.body;
  return body && 'cents' in body ? `${body.kind} ${euros(body.cents)} on ${body.stream}` : undefined;
}

const period = (seen: Watched): Period | undefined => accountPeriod(accountSeen(seen));

export const detail = defineDetail({ kind: 'account-client', lasting: { screen }, follows, period, arrows });
