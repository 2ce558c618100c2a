/** Finds out why code of the page could not be loaded, and what the user can do. */

/**
 * `away`: the server does not answer. `newer`: the server has a newer version of the page, and the old files no
 * longer exist. `useless`: the file was loaded but is invalid. The browser remembers this until the page is reloaded.
 * `missing`: any other reason.
 */
export type Cause = 'away' | 'newer' | 'useless' | 'missing';

/** The words after the name of a part. */
const WORDS: Readonly<Record<Cause, string>> = {
  away: 'could not be loaded: the server does not answer.',
  newer: 'could not be loaded: there is a new version of Faultline. Reload the page; your run is kept.',
  useless: 'could not be loaded. Reload the page; your run is kept.',
  missing: 'could not be loaded.',
};

/** The sentence about a part that could not be loaded. */
export function sayMissing(what: string, cause: Cause): string {
  return `${what} ${WORDS[cause]}`;
}

/** Tells whether the page must be reloaded to get the part. */
export function needsReload(cause: Cause): boolean {
  return cause === 'newer' || cause === 'useless';
}

/**
 * The service worker lists the files of the server's version. It always comes from the server, even if the page does
 * not.
 */
const LIST = './service-worker.js';

/** Finds out why loading ended with an error. */
export async function causeOf(error: unknown): Promise<Cause> {
  const start =
    document.querySelector<HTMLScriptElement>('script[type=module]')?.src.replace(/^.*\//, '') ?? '';
  try {
    const response = await fetch(LIST, { cache: 'no-store' });
    if (response.ok && !(await response.text()).includes(start)) return 'newer';
  } catch {
    return 'away';
  }
  // Files are fetched before they are imported. So these errors of the browser mean that the content of the file is
  // invalid.
  return error instanceof TypeError || error instanceof SyntaxError ? 'useless' : 'missing';
}
