/** The inputs that extend a run: they make the clients send further requests. */
import type { ActionName, ParamValue } from '../../../kernel/index';

/** As much of an input as these functions read. */
export type Action = { action: ActionName; target: string; atUs: number; args: readonly ParamValue[] };

/** The actions of the clients, each with the number of requests that it sends by default. */
export const FURTHER_REQUESTS = { requests: 30, burst: 1_000 } as const;
export type ClientAction = keyof typeof FURTHER_REQUESTS;
export const MOST_REQUESTS = 20_000;

export const isClientAction = ({ action, args }: Action): boolean =>
  action === 'do' && Object.hasOwn(FURTHER_REQUESTS, String(args[0]));

/** The number of requests that an argument asks for; 0 when it is not valid. */
export function countOf(action: ClientAction, argument: string): number {
  const count = argument === '' ? FURTHER_REQUESTS[action] : Number(argument);
  return Number.isInteger(count) && count > 0 && count <= MOST_REQUESTS ? count : 0;
}

/** The time that requests take at the usual rate. The nodes get as long for a burst, so it demands no more throughput. */
export const usualTimeUs = (count: number, ratePerSec: number): number =>
  Math.ceil((count * 1_000_000) / ratePerSec);

/** When the further requests of these inputs are over; 0 without any. */
export function furtherRequestsEndUs(inputs: readonly Action[], ratePerSec: number): number {
  const ends = inputs
    .filter(isClientAction)
    .map(
      ({ atUs, args }) =>
        atUs + usualTimeUs(countOf(args[0] as ClientAction, String(args.at(1) ?? '')), ratePerSec),
    );
  return Math.max(0, ...ends);
}
