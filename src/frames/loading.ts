/** Waits for lazily loaded code, and reports to the page while that takes long. */

/** Code could not be loaded. The message is for the user, and the run continues. */
export class NotLoaded extends Error {
  override readonly name = 'NotLoaded';
  constructor(cause: unknown) {
    super('A part of the simulator could not be loaded. Try again, or reload the page.', { cause });
  }
}

const REPORT_EVERY_MS = 1_000;

/**
 * Waits for code.
 * @param onLoading called with true every second while the code is being loaded, and then with false
 * @throws NotLoaded
 */
export async function awaitCode<T>(code: Promise<T>, onLoading: (isLoading: boolean) => void): Promise<T> {
  let reports = 0;
  const timer = setInterval(() => {
    reports++;
    onLoading(true);
  }, REPORT_EVERY_MS);
  try {
    return await code;
  } catch (error) {
    throw new NotLoaded(error);
  } finally {
    clearInterval(timer);
    if (reports > 0) onLoading(false);
  }
}
