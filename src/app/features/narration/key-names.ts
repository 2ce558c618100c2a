/** The picture shows keys by their names. */
export function withKeyNames(text: string, keys: readonly string[] | undefined): string {
  return text.replace(/\b[Kk]ey (\d+)\b/g, (all, key: string) => {
    const name = keys?.[Number(key)];
    return name === undefined ? all : `“${name}”`;
  });
}
