import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import { sources, type Source } from './testing/sources';

const LIMITS = { functionLines: 70, componentLines: 120, fileLines: 400, testFileLines: 800 };

describe('size', () => {
  it('functions fit a screen', () => {
    const long: string[] = [];
    for (const source of sources) {
      const visit = (node: ts.Node): void => {
        const length = lengthOf(source, node);
        const limit = isComponent(source, node) ? LIMITS.componentLines : LIMITS.functionLines;
        if (length > limit && !isTestBlock(source))
          long.push(`${source.path} ${nameOf(node)}: ${length} lines`);
        ts.forEachChild(node, visit);
      };
      visit(source.tree);
    }
    expect(long).toEqual([]);
  });

  it('files stay short', () => {
    const long = sources.filter(({ text, isTest }) => {
      return text.split('\n').length - 1 > (isTest ? LIMITS.testFileLines : LIMITS.fileLines);
    });
    expect(long.map(({ path, text }) => `${path}: ${text.split('\n').length - 1} lines`)).toEqual([]);
  });
});

/** Blocks of tests are lists, so the limit for functions does not apply to them. */
function isTestBlock(source: Source): boolean {
  return /\.test\.tsx?$/.test(source.path);
}

function lengthOf(source: Source, node: ts.Node): number {
  const counts =
    ts.isFunctionDeclaration(node) ||
    ts.isMethodDeclaration(node) ||
    ts.isArrowFunction(node) ||
    ts.isFunctionExpression(node) ||
    ts.isConstructorDeclaration(node);
  if (!counts) return 0;
  const line = (position: number): number => source.tree.getLineAndCharacterOfPosition(position).line;
  return line(node.getEnd()) - line(node.getStart(source.tree)) + 1;
}

function nameOf(node: ts.Node): string {
  const named = node as { name?: ts.Node };
  return named.name && ts.isIdentifier(named.name) ? named.name.text : 'function';
}

function isComponent(source: Source, node: ts.Node): boolean {
  return source.path.endsWith('.tsx') && /^[A-Z]/.test(nameOf(node));
}
