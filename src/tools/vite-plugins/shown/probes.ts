/** Decides where a shown function gets probes, and writes its body with them. */
import type { ESTree } from 'vite';
import type { Probe } from '../../../scenario/lab/shown-code';
import type { TaggedFunction } from './parse.ts';

type Node = ESTree.Node;

const COMPARISON = /^([<>]=?|[=!]==|in|instanceof)$/;
const ARITHMETIC = new Set([
  'BinaryExpression',
  'LogicalExpression',
  'UnaryExpression',
  'ConditionalExpression',
]);
const HAS_VALUE = new Set(['Identifier', 'MemberExpression', 'CallExpression', 'ChainExpression']);

function withoutTypes(node: Node): Node {
  const isWrapper =
    node.type === 'TSAsExpression' ||
    node.type === 'TSNonNullExpression' ||
    node.type === 'TSSatisfiesExpression';
  return isWrapper ? withoutTypes(node.expression) : node;
}

/** The name that says what a value is: `b` for `a.b`, `a.b[i]` and `a.b(c)`. */
function nameOf(wrapped: Node): string {
  const node = withoutTypes(wrapped);
  if (node.type === 'Identifier') return node.name;
  if (node.type === 'ChainExpression') return nameOf(node.expression);
  if (node.type === 'CallExpression') return nameOf(node.callee);
  if (node.type === 'MemberExpression') return nameOf(node.computed ? node.object : node.property);
  return '';
}

function isCondition(node: Node): boolean {
  if (node.type === 'LogicalExpression') return node.operator !== '??';
  if (node.type === 'UnaryExpression') return node.operator === '!';
  return node.type === 'BinaryExpression' && COMPARISON.test(node.operator);
}

function isConstant(node: Node): boolean {
  if (node.type === 'UnaryExpression') return isConstant(node.argument);
  return node.type === 'Literal' || (node.type === 'Identifier' && /^(undefined|Infinity)$/.test(node.name));
}

function isMath(node: Node): boolean {
  const callee = node.type === 'CallExpression' ? node.callee : null;
  return callee?.type === 'MemberExpression' && nameOf(callee.object) === 'Math';
}

/** Reading it twice does no harm. */
function isPure(node: Node): boolean {
  if (node.type === 'MemberExpression') return isPure(node.object) && isPure(node.property);
  if (node.type === 'BinaryExpression') return isPure(node.left) && isPure(node.right);
  return node.type === 'Identifier' || node.type === 'Literal';
}

/** Walks a function in the order of its text. Functions inside it get no probes: they count as their statement. */
class Walk {
  readonly probes: Probe[] = [];
  readonly insertions: [at: number, text: string][] = [];
  private readonly source: string;
  private readonly tagged: TaggedFunction;

  constructor(source: string, tagged: TaggedFunction) {
    this.source = source;
    this.tagged = tagged;
    const { params, body } = tagged.node;
    const reports = tagged.params.map((name, index) => {
      const { start } = params[index];
      return `$p.param(${this.add('operand', { start, end: start + name.length }, { name })},${name},'${name}');`;
    });
    this.insertions.push([body.start + 1, reports.join('')]);
    for (const statement of body.body) this.statement(statement);
  }

  private add(role: Probe['role'], { start, end }: ESTree.Span, more: Partial<Probe> = {}): number {
    const zero = this.tagged.start;
    return this.probes.push({ role, from: start - zero, to: end - zero, ...more }) - 1;
  }

  private wrap(node: Node, before: string, after: string, inside: () => void): void {
    this.insertions.push([node.start, before]);
    inside();
    this.insertions.push([node.end, after]);
  }

  private statement(node: Node, guardedBy?: number): void {
    if (node.type === 'BlockStatement') {
      this.insertions.push([node.start + 1, `$p.part(${this.add('part', node)});`]);
      for (const inner of node.body) this.statement(inner, guardedBy);
      return;
    }
    const returns = node.type === 'ReturnStatement' ? returnsOf(node) : undefined;
    const ran = `$p.statement(${this.add('statement', node, { guardedBy, returns })});`;
    const target = node.type === 'ExpressionStatement' ? assignedBy(node.expression) : null;
    const inside = (): void => {
      this.insideStatement(node, guardedBy);
    };
    if (node.type === 'VariableDeclaration') this.wrap(node, ran, '', inside);
    else if (target === null) this.wrap(node, `{${ran}`, '}', inside);
    else {
      const text = this.source.slice(target.start, target.end);
      const assigned = `;$p.assigned(${JSON.stringify(text)},'${nameOf(target)}',$old,${text});}`;
      this.wrap(node, `{${ran}const $old=${text};`, assigned, inside);
    }
  }

  private insideStatement(node: Node, guardedBy?: number): void {
    if (node.type === 'IfStatement') {
      const test = this.test(node.test);
      this.statement(node.consequent, test);
      if (node.alternate) this.statement(node.alternate, test);
    } else if (node.type === 'WhileStatement' || node.type === 'ForStatement') {
      // The condition of a loop only counts rounds, so it is not taken for the one that decided.
      if (node.test) this.result(node.test, '');
      this.statement(node.body, guardedBy);
    } else if (node.type === 'ForOfStatement' || node.type === 'ForInStatement') {
      this.operand(node.right);
      this.statement(node.body, guardedBy);
    } else if (node.type === 'SwitchStatement') this.switchCases(node);
    else if (node.type === 'VariableDeclaration') {
      for (const { id, init } of node.declarations)
        if (init && id.type === 'Identifier') this.result(init, id.name);
    } else if (node.type === 'ReturnStatement') {
      if (node.argument) this.result(node.argument, nameOf(node.argument) || this.tagged.name);
    } else if (node.type === 'ExpressionStatement') this.inside(node.expression);
    else if (!/^(Break|Continue|Throw)Statement$/.test(node.type))
      throw new Error(`${this.tagged.name}: a shown function cannot have a ${node.type}.`);
  }

  private switchCases({ discriminant, cases }: ESTree.SwitchStatement): void {
    const guardedBy = this.probes.length;
    this.result(discriminant, nameOf(discriminant));
    for (const one of cases) {
      const colon = this.source.indexOf(':', one.test?.end ?? one.start);
      this.insertions.push([colon + 1, `$p.part(${this.add('part', one)});`]);
      for (const inner of one.consequent) this.statement(inner, guardedBy);
    }
  }

  private test(node: Node): number {
    const probe = this.add('test', node, { name: nameOf(node) });
    this.wrap(node, ` $p.test(${probe},`, ')', () => {
      this.inside(node);
    });
    return probe;
  }

  private value(role: 'operand' | 'result', node: Node, name: string, inside: () => void): void {
    this.wrap(node, ` $p.value(${this.add(role, node, { name })},`, `,'${name}')`, inside);
  }

  private result(node: Node, name: string): void {
    const { type } = withoutTypes(node);
    const inside = (): void => {
      this.inside(node);
    };
    if (isConstant(node) || !(ARITHMETIC.has(type) || HAS_VALUE.has(type))) inside();
    else this.value('result', node, name, inside);
  }

  private operand(node: Node): void {
    if (isConstant(node)) return;
    if (HAS_VALUE.has(withoutTypes(node).type) && !isMath(node))
      this.value('operand', node, nameOf(node), () => undefined);
    else this.inside(node);
  }

  private skippable(node: Node): void {
    this.wrap(node, `($p.part(${this.add('part', node)}),`, ')', () => {
      this.operand(node);
    });
  }

  /** Probes the operands of an expression, and the conditions that it passes on as fields and arguments. */
  private inside(wrapped: Node): void {
    const node = withoutTypes(wrapped);
    if (node.type === 'BinaryExpression' || node.type === 'LogicalExpression') {
      this.operand(node.left);
      if (node.type === 'LogicalExpression') this.skippable(node.right);
      else this.operand(node.right);
    } else if (node.type === 'ConditionalExpression') {
      this.operand(node.test);
      this.skippable(node.consequent);
      this.skippable(node.alternate);
    } else if (node.type === 'UnaryExpression' && node.operator !== 'delete') this.operand(node.argument);
    else if (node.type === 'AssignmentExpression') this.inside(node.right);
    else if (node.type === 'CallExpression') {
      for (const argument of node.arguments)
        if (isMath(node)) this.operand(argument);
        else this.inside(argument);
    } else if (node.type === 'ObjectExpression') {
      for (const field of node.properties)
        if (field.type === 'Property' && isCondition(field.value))
          this.result(field.value, nameOf(field.key));
        else if (field.type === 'Property') this.inside(field.value);
    }
  }
}

function returnsOf({ argument }: ESTree.ReturnStatement): Probe['returns'] {
  if (argument === null) return 'value';
  const isVerdict =
    isConstant(argument) || ARITHMETIC.has(argument.type) || /^[A-Z_]+$/.test(nameOf(argument));
  return isVerdict ? 'verdict' : 'value';
}

function assignedBy(node: Node): Node | null {
  const target =
    node.type === 'AssignmentExpression'
      ? node.left
      : node.type === 'UpdateExpression'
        ? node.argument
        : null;
  return target !== null && isPure(target) ? target : null;
}

/** Gives each `@decides` tag to the innermost condition, result or statement that contains its text. */
function markDeciding(
  probes: readonly Probe[],
  source: string,
  { name, node, start, decides }: TaggedFunction,
): void {
  const code = source.slice(start, node.end);
  decides.forEach(({ text, when }, rank) => {
    const at = code.indexOf(text);
    const probe = probes.findLast(
      ({ role, from, to }) => role !== 'operand' && role !== 'part' && from <= at && at + text.length <= to,
    );
    if (!probe || code.includes(text, at + 1))
      throw new Error(`${name}: "${text}" of @decides must stand once in the function, in a statement.`);
    (probe.decides ??= []).push({ rank, when });
  });
}

/** The probes of a function, and its statements with a call of the tracer `$p` at each probe. */
export function withProbes(source: string, tagged: TaggedFunction): { probes: Probe[]; statements: string } {
  const { probes, insertions } = new Walk(source, tagged);
  markDeciding(probes, source, tagged);
  const { start, end } = tagged.node.body;
  let statements = '';
  let copied = start + 1;
  for (const [at, text] of insertions) {
    statements += source.slice(copied, at) + text;
    copied = at;
  }
  return { probes, statements: statements + source.slice(copied, end - 1) };
}
