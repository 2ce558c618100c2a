/** Functions for numbers and nouns in sentences. */

/** A number with its noun: `1 run`, `1,204 runs`. */
export function counted(count: number, one: string, many = `${one}s`): string {
  const digits = String(count).replace(/\B(?=(\d{3})+$)/g, ',');
  return `${digits} ${count === 1 ? one : many}`;
}

/** A noun with `a` or `an`. Plural nouns, such as `events` or `news`, stay as they are. */
export function withArticle(words: string): string {
  if (/^\w+[^su]s\b/.test(words)) return words;
  return `${/^([aeiou]|HTTP)/i.test(words) ? 'an' : 'a'} ${words}`;
}
