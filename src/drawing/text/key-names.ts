/** Puts a lab's key names into narration text. */

/** Replaces `key 3` with the name of that key, as the diagram shows it. */
export function withKeyNames(text: string, keys: readonly string[] | undefined): string {
  return text.replace(/\b[Kk]ey (\d+)\b/g, (all, key: string) => {
    const name = keys?.[Number(key)];
    return name === undefined ? all : `“${name}”`;
  });
}
