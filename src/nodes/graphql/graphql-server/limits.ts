/** Reads a query and measures it, before it costs the database anything. */
import {
  getOperationAST,
  getVariableValues,
  GraphQLError,
  Kind,
  OperationTypeNode,
  parse,
  validate,
  valueFromASTUntyped,
  type DocumentNode,
  type FieldNode,
  type SelectionSetNode,
} from 'graphql';
import { counted } from '../../wording/phrases';
import { LISTS, PAGE, schemas } from './schema';

export type Limits = { readonly depthLimit: number; readonly nodeLimit: number };

/** `depth` counts levels of objects. `nodes` is the number of objects in the answer if every page is full. */
type Size = { depth: number; nodes: number };

const LARGEST_PAGE = 100;

/** A valid query within the limits, or the reason why it is refused. */
export function readQuery(text: string, { depthLimit, nodeLimit }: Limits): DocumentNode | string {
  try {
    const document = parse(text);
    const problem = validate(schemas().strict, document).at(0);
    if (problem) return problem.message;
    const { depth, nodes } = sizeOf(document);
    if (depth > depthLimit)
      return `The query is ${counted(depth, 'level')} deep. The limit is ${depthLimit}.`;
    if (nodes > nodeLimit) return `The query asks for ${counted(nodes, 'node')}. The limit is ${nodeLimit}.`;
    return document;
  } catch (error) {
    if (error instanceof GraphQLError) return error.message;
    throw error;
  }
}

/** @throws GraphQLError when the document is not one query, or lacks a variable */
function sizeOf(document: DocumentNode): Size {
  const operation = getOperationAST(document);
  if (operation?.operation !== OperationTypeNode.QUERY) throw new GraphQLError('Send exactly one query.');
  const variables = getVariableValues(schemas().strict, operation.variableDefinitions ?? [], {});
  if (variables.errors) throw variables.errors[0];
  const fragments = document.definitions.filter((one) => one.kind === Kind.FRAGMENT_DEFINITION);

  const sizeOfSet = ({ selections }: SelectionSetNode): Size[] =>
    selections.flatMap((one) => {
      if (one.kind === Kind.INLINE_FRAGMENT) return sizeOfSet(one.selectionSet);
      if (one.kind === Kind.FRAGMENT_SPREAD) {
        const named = fragments.filter(({ name }) => name.value === one.name.value);
        return named.flatMap(({ selectionSet }) => sizeOfSet(selectionSet));
      }
      if (!one.selectionSet) return [];
      const below = together(sizeOfSet(one.selectionSet));
      return {
        depth: 1 + below.depth,
        nodes: pageOf(one, variables.variableValues.coerced) * (1 + below.nodes),
      };
    });
  return together(sizeOfSet(operation.selectionSet));
}

function together(sizes: readonly Size[]): Size {
  return sizes.reduce((a, b) => ({ depth: Math.max(a.depth, b.depth), nodes: a.nodes + b.nodes }), {
    depth: 0,
    nodes: 0,
  });
}

/** The most objects that a field gives to one parent. @throws GraphQLError for a page without a limit */
function pageOf({ name, arguments: given = [] }: FieldNode, variables: Record<string, unknown>): number {
  if (!LISTS.includes(name.value)) return 1;
  const [size = PAGE] = given.map(({ value }) => valueFromASTUntyped(value, variables));
  if (typeof size === 'number' && size >= 1 && size <= LARGEST_PAGE) return size;
  throw new GraphQLError(`Argument "first" must be from 1 to ${LARGEST_PAGE}.`);
}
