import { challengeForm } from '../challenges/shared/schema';
import { UsageError } from '../library/usage-error';
import { builtIn, loadAllParts } from '../scenario/model/parts';
import { fileSchema, scenarioSchema } from '../scenario/written/json-schema';

/** Prints the JSON schema of scenarios or challenges. */
export async function printSchema(of = 'scenario'): Promise<void> {
  if (of !== 'scenario' && of !== 'challenge')
    throw new UsageError(`There is no schema of ${of}; there are scenario and challenge.`);
  await loadAllParts();
  const kinds = (builtIn.kindNames ?? []).toSorted().flatMap((name) => builtIn.kind(name) ?? []);
  const schema = of === 'scenario' ? scenarioSchema(kinds) : fileSchema('Faultline challenge', challengeForm);
  process.stdout.write(`${JSON.stringify(schema, null, 2)}\n`);
}
