import type { SimulateResult } from './types';

/** Own code has not passed. The message is what `faultline test` prints. */
export class CheckFailed extends Error {
  override readonly name = 'CheckFailed';
  declare readonly result: SimulateResult;

  constructor(message: string, result: SimulateResult) {
    super(message);
    // Test runners print enumerable fields, and would say everything twice.
    Object.defineProperty(this, 'result', { value: result });
  }
}
