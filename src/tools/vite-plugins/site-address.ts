/** The public address of a hosted playground, which the variable `SITE_URL` gives. */

/**
 * The address of the folder, with its last slash; null when the variable is not set, or empty.
 * @throws Error when the text is no such address, in one sentence
 */
export function siteAddress(text = ''): string | null {
  const given = text.trim();
  if (given === '') return null;
  const url = /^https?:\/\/[^\s/\\][^\s?#]*$/i.test(given) && URL.canParse(given) ? new URL(given) : null;
  if (url?.username !== '' || url.password !== '') {
    const error = new Error(
      'SITE_URL must be the address of the folder that will hold the site, such as https://example.org/faultline/, without ?, # or a user name.',
    );
    // The mistake is in the variable, so a stack would only hide the sentence.
    error.stack = error.message;
    throw error;
  }
  return url.origin + url.pathname.replace(/\/index\.html$/, '').replace(/\/*$/, '/');
}
