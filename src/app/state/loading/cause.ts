/** Finds out why code of the page could not be loaded. */

/**
 * `away`: the server does not answer. `newer`: the server has a newer version of the page, and the old files no
 * longer exist. `missing`: any other reason.
 */
export type LoadFailure = 'away' | 'newer' | 'missing';

/** The rest of the error message, after the name of what failed to load. */
const MESSAGES: Readonly<Record<LoadFailure, string>> = {
  away: 'could not be loaded: the server does not respond.',
  newer: 'could not be loaded: there is a new version of Faultline. Reload the page; your run is kept.',
  missing: 'could not be loaded.',
};

/** The sentence about a part that could not be loaded. */
export function loadFailureMessage(what: string, cause: LoadFailure): string {
  return `${what} ${MESSAGES[cause]}`;
}

/**
 * The service worker lists the files of the server's version. It always comes from the server, even if the page does
 * not.
 */
const FILE_LIST_URL = './service-worker.js';

/** Diagnoses a loading failure by checking whether the server responds, and still lists this page's entry script. */
export async function diagnoseLoadFailure(): Promise<LoadFailure> {
  const entry =
    document.querySelector<HTMLScriptElement>('script[type=module]')?.src.replace(/^.*\//, '') ?? '';
  try {
    const response = await fetch(FILE_LIST_URL, { cache: 'no-store' });
    if (response.status >= 500) return 'away';
    return response.ok && !(await response.text()).includes(entry) ? 'newer' : 'missing';
  } catch {
    return 'away';
  }
}
