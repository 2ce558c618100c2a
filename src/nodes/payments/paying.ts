/** The common functions of payment services and account ledgers. */
import { murmur3 } from '../../kernel/index';
import type { Payment } from './messages';

/** A hash of the content of a payment. */
export function fingerprintOf({ order, customer, cents }: Payment): number {
  return murmur3(`${order} ${customer} ${cents}`);
}

/** An amount in euros. */
export function sayEuros(cents: number): string {
  return `€${(cents / 100).toFixed(2)}`;
}
