/** Tables of fields for `docs/reference/`: names and ranges come from a schema, and meanings from doc comments. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import type { Shape } from '../../scenario/written/form';
import { code, table } from './reference';

/** The top-level types and constants of some source files, by name. */
type Declarations = ReadonlyMap<string, ts.NamedDeclaration>;

/** @param files paths below `src/`, without the extension */
function declarationsIn(files: readonly string[]): Declarations {
  const all = files.flatMap((file) => {
    const text = readFileSync(join(import.meta.dirname, '../..', `${file}.ts`), 'utf8');
    const { statements } = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
    return statements.flatMap((one): readonly ts.NamedDeclaration[] => {
      if (ts.isVariableStatement(one)) return one.declarationList.declarations;
      return ts.isInterfaceDeclaration(one) || ts.isTypeAliasDeclaration(one) ? [one] : [];
    });
  });
  return new Map(all.map((one) => [one.name?.getText() ?? '', one]));
}

function declared(name: string, known: Declarations): ts.NamedDeclaration {
  const found = known.get(name);
  if (!found) throw new Error(`The reference needs the declaration ${name}.`);
  return found;
}

/** The properties directly inside a declaration or property, with those of the declarations that it names. */
function propertiesIn(owner: ts.NamedDeclaration, known: Declarations): ts.NamedDeclaration[] {
  const found: ts.NamedDeclaration[] = [];
  const visit = (node: ts.Node): void => {
    if (node === owner.name || ts.isPropertyAccessExpression(node)) return;
    const named = ts.isIdentifier(node) ? known.get(node.text) : undefined;
    if (named) found.push(...propertiesIn(named, known));
    else if (ts.isPropertySignature(node) || ts.isPropertyAssignment(node)) found.push(node);
    else node.forEachChild(visit);
  };
  owner.forEachChild(visit);
  return found;
}

function commentOf(node: ts.Node): string {
  const comment = ts.getJSDocCommentsAndTags(node).find(ts.isJSDoc)?.comment;
  return (ts.getTextOfJSDocComment(comment) ?? '').replace(/\s+/g, ' ');
}

/** A schema without its pipes and wrappers: the schemas and checks that they hold. */
function stepsOf(shape: Shape): Shape[] {
  return shape.pipe?.flatMap(stepsOf) ?? [shape, ...(shape.wrapped ? stepsOf(shape.wrapped) : [])];
}

function valuesOf(shape: Shape | string): string {
  if (typeof shape === 'string') return code(shape);
  const steps = stepsOf(shape);
  const step = (type: string) => steps.findLast((one) => one.type === type);
  const limit = (type: string) => Number(step(type)?.requirement);
  const most = (things: string) => (step('max_length') ? `, at most ${limit('max_length')} ${things}` : '');
  const { options, items, literal } = steps.find((one) => one.options ?? one.items ?? one.literal) ?? shape;
  const { item, value, entries } = steps.findLast((one) => one.item ?? one.value ?? one.entries) ?? shape;
  const words = [
    step('number') && `${limit('min_value')} to ${limit('max_value')}${step('integer') ? ', whole' : ''}`,
    step('string') && `text${most('characters')}`,
    step('boolean') && '`true` or `false`',
    literal !== undefined && code(JSON.stringify(literal)),
    options && [...new Set(options.map(valuesOf))].join(' or '),
    items && `${items.length} items: ${[...new Set(items.map(valuesOf))].join('; ')}`,
    item && `list${most('items')}${item.options ? `: ${valuesOf(item)}` : ''}`,
    value && 'table by name',
    entries && 'object',
    step('nullable') && '`null`',
  ];
  return words.filter(Boolean).join(' or ');
}

/** A row for each field of a schema, and for the fields inside it. `[]` stands for any item, and `*` for any name. */
function rowsOf(shape: Shape, path: string, owners: readonly ts.NamedDeclaration[], known: Declarations) {
  const { item, value, entries } =
    stepsOf(shape).findLast((one) => one.item ?? one.value ?? one.entries) ?? {};
  const inner = item ?? value;
  const properties = owners.flatMap((owner) => propertiesIn(owner, known));
  const rows: string[][] = inner ? rowsOf(inner, `${path}${item ? '[]' : '.*'}`, owners, known) : [];
  for (const [name, field] of Object.entries(entries ?? {})) {
    const named = properties.filter((one) => one.name?.getText() === name);
    const place = path === '' ? name : `${path}.${name}`;
    const meaning = named.map(commentOf).find(Boolean) ?? '';
    rows.push([code(place), field.type === 'optional' ? '' : 'yes', valuesOf(field), meaning]);
    if (!REPEATED.test(place)) rows.push(...rowsOf(field, place, named, known));
  }
  return rows;
}

/** The parts of a challenge that have the fields of a scenario, or those of `given`. */
const REPEATED = /^(given\.\*\.(nodes|callSettings)|reference|designs\[\]\.scenario)$/;

/** @param roots the types and schemas in the files whose comments explain the fields; the first comment counts */
export function fieldTable(schema: Shape, roots: readonly string[], files: readonly string[]): string[] {
  const known = declarationsIn(files);
  const owners = roots.map((name) => declared(name, known));
  return table(['Field', 'Needed', 'Values', 'Meaning'], rowsOf(schema, '', owners, known));
}

/** The source text of some types of a file, and of the types in that file which they name. */
export function typeListing(file: string, roots: readonly string[]): string {
  const known = declarationsIn([file]);
  const listed = new Set(roots.map((name) => declared(name, known)));
  const visit = (node: ts.Node): void => {
    const named = ts.isIdentifier(node) ? known.get(node.text) : undefined;
    if (named) listed.add(named);
    node.forEachChild(visit);
  };
  for (const one of listed) visit(one);
  const texts = [...listed].map((one) =>
    one
      .getFullText()
      .trim()
      .replace(/^export /m, ''),
  );
  return ['```ts', texts.join('\n\n'), '```'].join('\n');
}
