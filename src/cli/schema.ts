import { builtIn, loadAllParts } from '../scenario/parts';
import { scenarioSchema } from '../scenario/written/json-schema';

/** Prints the JSON schema of scenario files. */
export async function printSchema(): Promise<void> {
  await loadAllParts();
  const kinds = (builtIn.kindNames ?? []).toSorted().flatMap((name) => builtIn.kind(name) ?? []);
  process.stdout.write(`${JSON.stringify(scenarioSchema(kinds), null, 2)}\n`);
}
