/** The form of a scenario as people write it: that of a whole scenario, with less that is needed and some short cuts. */
import * as v from 'valibot';
import {
  LIMITS,
  linkForm,
  nodeForm,
  scenarioForm,
  shortNodeForm,
  zoneList,
} from '../formats/scenarios/schema';

export const writtenNode = v.strictObject({
  ...shortNodeForm.entries,
  at: v.optional(nodeForm.entries.at),
  /** The same as a list in `zone`. */
  zones: v.optional(zoneList),
});

export const writtenScenario = v.strictObject({
  $schema: v.optional(v.unknown()),
  ...v.partial(scenarioForm).entries,
  /** Links without a latency get 20 ms from clients and 1 ms inside. With false they get none. */
  defaultDelays: v.optional(v.boolean('must be true or false')),
  nodes: v.pipe(
    v.array(writtenNode, 'must be a list'),
    v.minLength(1, 'must hold at least one node'),
    v.maxLength(LIMITS.nodes),
  ),
  links: v.optional(v.pipe(v.array(linkForm, 'must be a list'), v.maxLength(LIMITS.links))),
});

export type WrittenNode = v.InferOutput<typeof writtenNode>;

/** What a schema of Valibot, or a step of its pipe, tells about itself. */
export interface Shape {
  type: string;
  entries?: Readonly<Record<string, Shape>>;
  wrapped?: Shape;
  item?: Shape;
  items?: readonly Shape[];
  value?: Shape;
  options?: readonly (Shape | string)[];
  literal?: unknown;
  pipe?: readonly Shape[];
  requirement?: unknown;
}

export function fieldsIn(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : {};
}

export function itemsIn(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? Array.from<unknown>(value) : [];
}

/** The fields of an object that have the right form. With them the search for mistakes goes on. */
export function soundFields<T extends v.ObjectEntries>({ entries }: { entries: T }, value: unknown) {
  const fields = fieldsIn(value);
  const sound = Object.entries(entries).flatMap(([name, schema]) => {
    const read = v.safeParse(schema, fields[name], { abortEarly: true });
    return read.success && read.output !== undefined ? [[name, read.output] as const] : [];
  });
  return Object.fromEntries(sound) as { [Name in keyof T]?: v.InferOutput<T[Name]> };
}
