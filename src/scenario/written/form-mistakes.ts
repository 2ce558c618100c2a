/** The mistakes in the form of a written scenario: unknown fields, missing ones, and values of a wrong type. */
import * as v from 'valibot';
import type { Path } from '../../patterns/reading/json';
import type { Catalogue } from '../model/catalogue';
import { describeIssue, shorten } from '../formats/checking';
import { fieldsIn, writtenScenario, type Shape } from './form';
import { FOR_FIELDS, FOR_PARAMS, meant, rightName } from './meant';
import type { Mistake } from './mistakes';
import { kindMeant } from './node-mistakes';

const EXAMPLES = new Map([
  ['nodes', '[{ "id": "api", "kind": "service" }]'],
  ['id', '"api"'],
  ['kind', '"service"'],
  ['guessed', '["serviceTimeMs", "workers"]'],
  ['slo', '{ "successPercent": 99.9, "latencyMs": 200 }'],
  ['successPercent', '99.9'],
  ['latencyMs', '200'],
  ['between', '["clients", "api"]'],
]);

export function formMistakes(catalogue: Catalogue, content: unknown): Mistake[] {
  const { issues = [] } = v.safeParse(writtenScenario, content, { abortPipeEarly: true });
  return issues.flatMap((issue): Mistake[] => {
    const path = issue.path?.map(({ key }) => key as PropertyKey) ?? [];
    const [name, around] = [String(path.at(-1)), issue.path?.at(-1)?.input];
    const isOfFields = issue.type === 'strict_object';
    // Valibot names only the first unknown field of an object.
    if (isOfFields && issue.expected === 'never') return unknownFields(catalogue, around, path.slice(0, -1));
    const right = (): string => {
      if (path[2] === 'params' && Array.isArray(issue.input))
        return 'Write several names as one text: "cache db".';
      if (path[2] === 'zone' || path[2] === 'zones')
        return 'Write it like "zone": "east", or with a count like "zone": ["east", "west"].';
      const example = name === 'latencyMs' && path[0] !== 'slo' ? undefined : EXAMPLES.get(name);
      return example && issue.type !== 'regex' ? `Write it like "${name}": ${example}.` : '';
    };
    return [{ says: describeIssue(issue, 'scenario'), path, right }];
  });
}

function fieldsAt(shape: Shape | undefined, path: Path): string[] {
  if (shape?.wrapped) return fieldsAt(shape.wrapped, path);
  if (path.length === 0) return Object.keys(shape?.entries ?? {});
  return fieldsAt(shape?.item ?? shape?.value ?? shape?.entries?.[String(path[0])], path.slice(1));
}

function unknownFields(catalogue: Catalogue, object: unknown, path: Path): Mistake[] {
  const [fields, known] = [fieldsIn(object), fieldsAt(writtenScenario, path)];
  const right = (name: string): string => {
    const kind =
      typeof fields.kind === 'string' ? catalogue.kind(kindMeant(catalogue, fields.kind)) : undefined;
    const param = meant(name, Object.keys(kind?.params ?? {}), FOR_PARAMS);
    return param !== undefined && (param === name || meant(name, known, FOR_FIELDS) === undefined)
      ? `Write it as "params": { "${param}": … }.`
      : rightName(name, known, FOR_FIELDS);
  };
  if (Array.isArray(object))
    return [{ says: `${path.join('.')} of the scenario must be an object, not a list.`, path }];
  return Object.keys(fields)
    .filter((name) => !known.includes(name))
    .map((name) => ({
      says: `${shorten([...path, name].join('.'))} of the scenario is not a known field.`,
      path: [...path, name],
      right: () => right(name),
    }));
}
