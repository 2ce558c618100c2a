/** Keeps a line from breaking between a number and its unit. */
export function keepUnitsAttached(text: string): string {
  return text.replace(/(?<=\d) (?=[%×]|m?s\b|req)/g, '\u00a0');
}
