/** Separates the damaged parts of a backup from the rest, so that one of them does not lock away all other work. */

export type Path = (string | number)[];

/** The smallest parts are four levels deep, such as `progress.answers.<lab>.<question>`. */
const MAX_DEPTH = 4;

interface ValidParts {
  /** Undefined if no part is valid. */
  value: unknown;
  damaged: Path[];
}

/** @param isValid must accept a value that lacks any of the parts that can be left out */
export function keepValidParts(
  value: unknown,
  isValid: (value: unknown) => boolean,
  path: Path = [],
): ValidParts {
  if (isValid(value)) return { value, damaged: [] };
  const nothing = { value: undefined, damaged: [path] };
  if (typeof value !== 'object' || value === null || path.length === MAX_DEPTH) return nothing;
  const isList = Array.isArray(value);
  const assemble = (entries: [string, unknown][]): unknown =>
    isList ? entries.map(([, part]) => part) : Object.fromEntries(entries);
  const parts = Object.entries(value).map(([key, part]) => ({
    key,
    ...keepValidParts(part, (alone) => isValid(assemble([[key, alone]])), [
      ...path,
      isList ? Number(key) : key,
    ]),
  }));
  const kept = parts.filter((part) => part.value !== undefined);
  const rest = assemble(kept.map((part) => [part.key, part.value]));
  if (!isValid(rest)) return nothing;
  return { value: kept.length > 0 ? rest : undefined, damaged: parts.flatMap(({ damaged }) => damaged) };
}
