/** Gives the builder the specs of the node kinds without loading their code. */
import specs from 'virtual:kind-specs';
import type { Kinds } from '../../builder/kinds';

const byName = new Map(specs);

/** The specs of all kinds, as plain data. */
export const kinds: Kinds = { kind: (name) => byName.get(name) };
