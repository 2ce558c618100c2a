import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import { PURE } from './testing/layers';
import { sources } from './testing/sources';

const BANNED_NAMES: Readonly<Record<string, string>> = {
  Date: 'take the time of the simulation',
  performance: 'take a clock that is handed in',
  setTimeout: 'use a timer of the kernel',
  setInterval: 'use a timer of the kernel',
  requestAnimationFrame: 'that is for the page',
  crypto: 'use a stream of the kernel',
};
const BANNED_MATHS = [
  'random',
  'log',
  'log2',
  'log10',
  'log1p',
  'exp',
  'expm1',
  'pow',
  'sin',
  'cos',
  'tan',
  'asin',
  'acos',
  'atan',
  'atan2',
  'sinh',
  'cosh',
  'tanh',
  'cbrt',
  'hypot',
];

describe('determinism', () => {
  it('no ambient time or randomness and no approximate arithmetic below the worker', () => {
    const wrong: string[] = [];
    for (const source of sources) {
      if (source.isTest || !PURE.includes(source.layer)) continue;
      const say = (node: ts.Node, what: string): void => {
        const { line } = source.tree.getLineAndCharacterOfPosition(node.getStart(source.tree));
        wrong.push(`${source.path}:${line + 1} ${what}`);
      };
      const visit = (node: ts.Node): void => {
        if (ts.isPropertyAccessExpression(node) && node.expression.getText(source.tree) === 'Math') {
          if (BANNED_MATHS.includes(node.name.text))
            say(node, `uses Math.${node.name.text}: use kernel/maths or a stream`);
        } else if (
          ts.isBinaryExpression(node) &&
          node.operatorToken.kind === ts.SyntaxKind.AsteriskAsteriskToken
        ) {
          // A power of literals is computed once, and whole powers of two are exact.
          if (!ts.isNumericLiteral(node.left) || !ts.isNumericLiteral(node.right))
            say(node, 'uses **: use kernel/maths');
        } else if (ts.isIdentifier(node) && Object.hasOwn(BANNED_NAMES, node.text) && isAmbient(node)) {
          say(node, `uses ${node.text}: ${BANNED_NAMES[node.text]}`);
        }
        ts.forEachChild(node, visit);
      };
      visit(source.tree);
    }
    expect(wrong).toEqual([]);
  });
});

/** Tells whether an identifier is a global name, not a field or a declaration of this code. */
function isAmbient(node: ts.Identifier): boolean {
  const { parent } = node;
  if (ts.isPropertyAccessExpression(parent)) return parent.expression === node;
  return ts.isCallExpression(parent) || ts.isNewExpression(parent);
}
