/** Id of the field that `FileDrop` keeps on the page. */
export const FILE_FIELD = 'scenario-file';

/** Lets the user pick a file; the field opens it. */
export function pickScenarioFile(): void {
  document.getElementById(FILE_FIELD)?.click();
}
