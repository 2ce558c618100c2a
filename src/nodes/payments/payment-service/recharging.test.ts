import { expect, it } from 'vitest';
import type { Input } from '../../../kernel/shared/input';
import { findNonPlainData } from '../../../kernel/plain';
import { conservationProblems } from '../../../kernel/testing/conservation';
import { at, during } from '../../../kernel/testing/tiny';
import { runPlan, write } from '../../testing/plan';
import type { AccountLedgerState } from '../account-ledger/state';

const RESTART = during(1400, 1500, 'crash', 'store');
const BROKEN = { restartsEmpty: true, restartsReadOnly: true };

/** An account with €3 is used once a second, five times. @returns all charges, the wrong ones, and its balance */
function run(store = {}, inputs: readonly Input[] = [], pay = {}): unknown[] {
  const nodes = {
    pay: { kind: 'payment-service', params: { ledger: 'cards', balances: 'store', bills: true, ...pay } },
    store: { kind: 'account-ledger', params: { prepaidAccounts: 2, ...store } },
    cards: { kind: 'account-ledger' },
  };
  const uses = [1, 2, 3, 4, 5].map((sec) => write(1000 * sec, 1, 0));
  const { sim, count, state } = runPlan(nodes, uses, { inputs, untilMs: 7000 });
  expect(conservationProblems(sim)).toEqual([]);
  expect(findNonPlainData(sim.world)).toEqual([]);
  const { balances } = (state('store') as AccountLedgerState).durable;
  return [count('cards.charges'), count('pay.wrongCharges'), balances.get(1)];
}

it('charges the card once when the balance is empty, also after a restart', () => {
  expect(run({}, [RESTART])).toEqual([1, 0, 800]);
});

it('charges at each use while the balance is lost and cannot be written', () => {
  expect(run(BROKEN, [RESTART])).toEqual([4, 4, undefined]);
});

it.each([{ failsSafe: true }, { bills: false }])('then charges nothing with %o', (pay) => {
  expect(run(BROKEN, [RESTART], pay).slice(0, 2)).toEqual([0, 0]);
});

it('goes on as before when the balances are restored and writable', () => {
  const cure = [at(1600, 'do', 'pay', 'restoreBalances'), at(1700, 'do', 'store', 'makeWritable')];
  expect(run(BROKEN, [RESTART, ...cure])).toEqual([1, 0, 800]);
});
