/** Says what was ignored or how it was read, on standard error. The command goes on. */
export function note(sentence: string): void {
  process.stderr.write(`${sentence}\n`);
}
