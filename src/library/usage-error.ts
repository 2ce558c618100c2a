/** Wrong input. The message is the sentence that the command line prints. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}
