/** Turns the entries of `nodes` into nodes. An entry with a count stands for the members of a group. */
import * as v from 'valibot';
import { ID_LENGTH, idText, paramValue, shorten } from '../formats/checking';
import { expandNode } from '../formats/scenarios/short-form';
import { groupMistakes } from '../formats/scenarios/short-form-checks';
import type { ScenarioNode } from '../system/types';
import { fieldsIn, soundFields, writtenNode, type WrittenNode } from './form';
import type { Mistake } from './mistakes';

export interface Entry {
  /** Without the fields whose form is wrong. */
  written: WrittenNode;
  members: ScenarioNode[];
}

export function entryOf(value: unknown, index: number): Entry {
  const fields = fieldsIn(value);
  const textOf = (...values: unknown[]) => values.find((one) => typeof one === 'string');
  const params = Object.entries(fieldsIn(fields.params)).flatMap(([name, one]) =>
    v.is(idText, name) && v.is(paramValue, one) ? [[name, one] as const] : [],
  );
  const written = {
    // Others may name it by a wrong id. That is one mistake, and not one for each of them.
    id: shorten(textOf(fields.id, fields.name) ?? `nodes.${index}`),
    kind: shorten(textOf(fields.kind, fields.type) ?? ''),
    ...soundFields(writtenNode, value),
    ...(params.length > 0 && { params: Object.fromEntries(params) }),
  };
  return { written, members: membersOf(written) };
}

function membersOf({ zones, at = [0, 0], ...node }: WrittenNode): ScenarioNode[] {
  return expandNode({ ...node, at, ...(zones && { zone: zones }) });
}

/** Names that are taken twice, and counts that do not fit the other fields. */
export function memberMistakes(entries: readonly Entry[]): Mistake[] {
  const all = entries.flatMap(({ members }) => members);
  return entries.flatMap(({ written, members }, index) => {
    const { id, zone, zones, at, atStep } = written;
    const found: Mistake[] = [];
    const add = (field: string, says: string, right: string): void => {
      found.push({ says, path: ['nodes', index, field], right: () => right });
    };
    const twin = members.find((node) => all.find((other) => other.id === node.id) !== node);
    const [{ group, id: first }] = members;
    if (twin)
      add(
        'id',
        `nodes.${index}.id of the scenario is taken: two nodes are called ${twin.id}.`,
        'Rename one.',
      );
    if (group !== first && all.some((node) => node.id === group))
      add('group', `The group ${group ?? ''} has the same name as a node.`, 'Rename one.');
    if (id.length <= ID_LENGTH && members.some((node) => node.id.length > ID_LENGTH))
      add(
        'id',
        `With their numbers, the members of ${id} have over ${ID_LENGTH} characters.`,
        'Shorten the id.',
      );
    if (zones && zone !== undefined) add('zones', `${id} has both zone and zones.`, 'Leave one out.');
    for (const { field, says, right } of groupMistakes({ ...written, zone: zone ?? zones }))
      add(field === 'zone' && zone === undefined ? 'zones' : field, says, right);
    if (atStep && !at) add('atStep', `${id} has atStep, but no at.`, 'Leave it out.');
    return found;
  });
}
