/** The JSON schema of a scenario file, for editors. It is made of the form that is checked, and of the kinds. */
import type { AnyNodeKind } from '../../kernel/node/contract';
import type { ParamSpec } from '../../kernel/shared/params';
import { writtenNode, writtenScenario, type Shape } from './form';

type Schema = Record<string, unknown>;

const DRAFT = 'http://json-schema.org/draft-07/schema#';

const HELP: Readonly<Partial<Record<string, string>>> = {
  seed: 'The same seed gives the same run.',
  pace: 'Simulated seconds per real second, in the page.',
  defaultDelays: 'Links without a latency get 20 ms from clients and 1 ms inside. With false they get none.',
  id: 'The name by which references, links and inputs know it.',
  count: 'Makes a group of so many equal nodes: api1, api2, …',
  zone: 'Its zone. With a list, the members of a count go to these zones in turn.',
  zones: 'The same as a list in zone.',
  firstNumber: 'The number of the first member of a count.',
  atStep: 'From the place of one member of a count to that of the next.',
  present: 'False for a member that joins later.',
  at: 'The place of its card. Only the order counts.',
  params: 'The parameters of its kind, with its references to other nodes.',
  managed: 'True for a service that a provider runs redundantly. A report does not break it.',
  guessed: 'The parameters whose values are guesses, and count. A report halves and doubles them.',
  between: 'Two nodes or groups.',
  latencyMs: 'Of a link: the mean one-way latency. Of the SLO: a slower answer counts as a miss.',
  slo: 'The target that the report checks each failure against.',
  successPercent: 'The share of requests that must succeed within latencyMs, in percent.',
  recoverySec: 'How soon after a failure the SLO must hold again; 10 s when left out.',
};

export function scenarioSchema(kinds: readonly AnyNodeKind[]): Schema {
  const node = {
    ...schemaOf(writtenNode),
    allOf: [
      { properties: { kind: { enum: kinds.map(({ kind }) => kind) } } },
      ...kinds.map(({ kind }) => ({
        if: { properties: { kind: { const: kind } }, required: ['kind'] },
        then: { properties: { params: { $ref: `#/definitions/${kind}` } } },
      })),
    ],
  };
  const definitions = kinds.map(({ kind, title, params }): [string, Schema] => [
    kind,
    { title, type: 'object', properties: mapped(params, paramSchema), additionalProperties: false },
  ]);
  return {
    $schema: DRAFT,
    title: 'Faultline scenario',
    ...schemaOf(writtenScenario, new Map([[writtenNode, node]])),
    definitions: Object.fromEntries(definitions),
  };
}

/** The schema of another file. The help on the fields of a scenario would be wrong there. */
export function fileSchema(title: string, form: Shape): Schema {
  const entries = { $schema: { type: 'optional', wrapped: { type: 'string' } }, ...form.entries };
  return { $schema: DRAFT, title, ...schemaOf({ ...form, entries }, new Map(), {}) };
}

function mapped<T>(table: Readonly<Record<string, T>>, to: (value: T, name: string) => Schema): Schema {
  return Object.fromEntries(Object.entries(table).map(([name, value]) => [name, to(value, name)]));
}

function paramSchema(spec: ParamSpec): Schema {
  const about = { title: spec.title, description: spec.help, default: spec.default };
  if (spec.type === 'number')
    return { ...about, type: spec.integer ? 'integer' : 'number', minimum: spec.min, maximum: spec.max };
  if (spec.type !== 'choice') return { ...about, type: spec.type === 'switch' ? 'boolean' : 'string' };
  // An option that looks like a number or a switch may be written as one.
  const words = spec.options.map(({ value }) => value);
  const bare = words.filter((word) => /^(0|[1-9]\d*|true|false)$/.test(word));
  return { ...about, enum: [...words, ...bare.map((word): unknown => JSON.parse(word))] };
}

/** @param known the schemas of parts that say more than their form */
function schemaOf(shape: Shape, known: ReadonlyMap<Shape, Schema> = new Map(), help = HELP): Schema {
  const inner = (one: Shape): Schema => known.get(one) ?? schemaOf(one, known, help);
  const { type, pipe, wrapped, entries, item, items, value, options } = shape;
  if (pipe)
    return pipe.reduce((all: Schema, step) => ({ ...all, ...(limitOf(step, type) ?? inner(step)) }), {});
  if (wrapped) return inner(wrapped);
  if (entries) {
    return {
      type: 'object',
      properties: mapped(entries, (one, name) => ({ description: help[name], ...inner(one) })),
      required: Object.keys(entries).filter((name) => entries[name].type !== 'optional'),
      additionalProperties: type === 'object',
    };
  }
  if (item) return { type: 'array', items: inner(item) };
  if (items)
    return { type: 'array', items: items.map(inner), minItems: items.length, maxItems: items.length };
  if (value) return { type: 'object', additionalProperties: inner(value) };
  if (options)
    return { anyOf: options.map((one) => (typeof one === 'string' ? { const: one } : inner(one))) };
  if (type === 'literal') return { const: shape.literal };
  return ['string', 'number', 'integer', 'boolean'].includes(type) ? { type } : {};
}

function limitOf({ type, requirement }: Shape, of: string): Schema | null {
  if (requirement instanceof RegExp) return { pattern: requirement.source };
  const keywords: Partial<Record<string, string>> = {
    min_value: 'minimum',
    max_value: 'maximum',
    min_length: of === 'array' ? 'minItems' : 'minLength',
    max_length: of === 'array' ? 'maxItems' : 'maxLength',
    max_entries: 'maxProperties',
  };
  const keyword = keywords[type];
  return keyword === undefined ? null : { [keyword]: requirement };
}
