/** The files of `src`, parsed, and their imports. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import ts from 'typescript';

export const SRC = resolve(import.meta.dirname, '../../..');

export interface Source {
  /** Path below `src`, with forward slashes. */
  path: string;
  layer: string;
  text: string;
  tree: ts.SourceFile;
  isTest: boolean;
}

function filesBelow(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? filesBelow(path) : [path];
  });
}

export const allFiles = filesBelow(SRC);
export const sources: Source[] = allFiles
  .filter((file) => /\.(ts|tsx|mjs)$/.test(file))
  .map((file) => {
    const path = relative(SRC, file).split(sep).join('/');
    const text = readFileSync(file, 'utf8');
    const kind = file.endsWith('x') ? ts.ScriptKind.TSX : ts.ScriptKind.TS;
    const tree = ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true, kind);
    const isTest = /\.test\.tsx?$/.test(path) || path.includes('/testing/');
    return { path, layer: path.split('/')[0], text, tree, isTest };
  });

export interface Import {
  target: string;
  typesOnly: boolean;
  /** The file is loaded at run time. `import { type A }` loads it too, and `import type { A }` does not. */
  loads: boolean;
  /** By `import()`. */
  isOnDemand: boolean;
}

const imports = new Map(sources.map((source) => [source, readImports(source)]));
export const importsOf = (source: Source): Import[] => imports.get(source) ?? [];

/** Imports of our own files, as paths from `src` without their ending. */
function readImports(source: Source): Import[] {
  const found: Import[] = [];
  const add = (specifier: string, typesOnly: boolean, loads = !typesOnly, isOnDemand = false): void => {
    if (!specifier.startsWith('.')) return;
    const path = relative(SRC, resolve(SRC, dirname(source.path), specifier.split('?')[0]));
    found.push({
      target: path
        .split(sep)
        .join('/')
        .replace(/\.(ts|tsx|mjs|css)$/, ''),
      typesOnly,
      isOnDemand,
      loads: loads && !/\?|\.css$/.test(specifier),
    });
  };
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node) && ts.isStringLiteral(node.moduleSpecifier)) {
      const isErased = node.importClause?.phaseModifier === ts.SyntaxKind.TypeKeyword;
      add(node.moduleSpecifier.text, isErased || everyNameIsType(node), !isErased);
    } else if (
      ts.isExportDeclaration(node) &&
      node.moduleSpecifier &&
      ts.isStringLiteral(node.moduleSpecifier)
    ) {
      add(node.moduleSpecifier.text, node.isTypeOnly);
    } else if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword) {
      const [argument] = node.arguments;
      if (ts.isStringLiteral(argument)) add(argument.text, false, true, true);
    } else if (ts.isNewExpression(node) && node.expression.getText(source.tree) === 'URL') {
      const argument = node.arguments?.[0];
      if (argument && ts.isStringLiteral(argument)) add(argument.text, true);
    }
    ts.forEachChild(node, visit);
  };
  visit(source.tree);
  return found;
}

function everyNameIsType(node: ts.ImportDeclaration): boolean {
  const names = node.importClause?.namedBindings;
  if (node.importClause?.name || !names || !ts.isNamedImports(names)) return false;
  return names.elements.length > 0 && names.elements.every((element) => element.isTypeOnly);
}
