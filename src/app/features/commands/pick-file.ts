/** Opens the browser's file picker from a command. */

/** The id of the hidden file input that `FileDrop` renders. */
export const FILE_INPUT_ID = 'scenario-file';

/** Lets the user pick a file. The input's change handler then opens it. */
export function pickScenarioFile(): void {
  document.getElementById(FILE_INPUT_ID)?.click();
}
