/** Converts external data of old versions to the current version, one version at a time. */
import type { Checked } from '../../patterns/reading/checked';

/** For each old version, the function that converts its content to the next version. */
export type Migrations = Readonly<Record<number, (old: Readonly<Record<string, unknown>>) => unknown>>;

/**
 * Converts the content of an older version to the latest one. The result must still be checked. @param subject the
 * kind of content, for the sentence: `moment`
 */
export function migrate(
  content: unknown,
  version: unknown,
  latest: number,
  migrations: Migrations,
  subject: string,
): Checked<unknown> {
  const problem = (what: string): Checked<never> => ({ ok: false, problem: `The ${subject} ${what}.` });
  if (typeof version !== 'number' || !Number.isInteger(version)) {
    return problem(version === undefined ? 'has no version' : 'has a version that is no whole number');
  }
  if (version > latest)
    return problem(`is of version ${version}, and this page knows versions up to ${latest}`);
  let current = content;
  for (let from = version; from < latest; from++) {
    if (!Object.hasOwn(migrations, from))
      return problem(`is of version ${version}, which is older than any this page knows`);
    if (typeof current !== 'object' || current === null) return problem('holds no fields');
    try {
      current = migrations[from](current as Readonly<Record<string, unknown>>);
    } catch {
      return problem(`could not be brought from version ${from} to ${from + 1}`);
    }
  }
  return { ok: true, value: current };
}
