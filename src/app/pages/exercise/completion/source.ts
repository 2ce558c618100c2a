/** What the editor completes, by the place of the cursor. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { ensureSyntaxTree, syntaxTree } from '@codemirror/language';
import type { Exercise } from '../../../../exercises/shared/list';
import { nodeIdsOf } from '../../../../exercises/shared/scenario';
import { API } from '../api';
import { Fields } from './fields';
import { isSending, Messages, type Field } from './messages';
import { callAround, closest, Code, isObject, type SyntaxNode } from './tree';

/** The properties of a global of the guest. */
type MembersOf = (path: string) => Promise<readonly string[]>;

const NO_CODE = /^(LineComment|BlockComment|RegExp|TemplateString|Number)$/;
const PARSE_MS = 100;

/** The members that stand first in a long list, in this order. */
const COMMON_MEMBERS = new Map([
  ['Math', ['floor', 'min', 'max', 'random', 'ceil', 'round', 'abs']],
  ['Object', ['keys', 'values', 'entries', 'fromEntries', 'assign']],
  ['Promise', ['all', 'allSettled', 'race', 'any', 'resolve']],
  ['Number', ['isInteger', 'isFinite', 'MAX_SAFE_INTEGER']],
]);

const plain = (text?: string): string | undefined => text?.replaceAll('`', '');

const unique = (options: readonly Completion[]): Completion[] =>
  options.filter(({ label }, i) => options.findIndex((one) => one.label === label) === i);

/** They keep their order, and stand before variables. */
const ofFields = (fields: readonly Field[]): Completion[] =>
  fields.map(({ name, example, info }, i) => ({
    label: name,
    detail: example && `: ${example}`,
    info: plain(info),
    boost: name === 'type' ? -1 : Math.max(0, 99 - i),
  }));

/** The names of the API that begin with `typed`, without their first `skipped` letters. */
const ofApi = (typed: string, skipped = 0): Completion[] =>
  API.filter(([name]) => name.startsWith(typed)).map(([name, detail, says]) => ({
    label: name.slice(skipped),
    detail,
    info: plain(says),
    boost: 1,
  }));

/** Message types and the names of nodes. */
function inString(string: SyntaxNode, code: Code, messages: Messages, exercise: Exercise): Completion[] {
  const types = (test: (type: string, store: string) => boolean): Completion[] =>
    messages.all
      .filter(({ type, store }) => test(type, store))
      .map(({ type, note }) => ({ label: type, info: plain(note) }));
  const { call, index } = callAround(string) ?? {};
  const callee = call && index === 0 ? code.callee(call) : '';
  if (callee === 'node.on')
    return types((_, store) => !store).map((option) => ({
      ...option,
      boost: messages.handlers.some(({ type }) => type === option.label) ? -1 : 0,
    }));
  if (isSending(callee))
    return [
      ...messages.all.flatMap(({ store }) => (store ? [{ label: store, boost: 1 }] : [])),
      ...nodeIdsOf(exercise).map((label) => ({ label })),
    ];
  const object = string.parent?.parent;
  if (
    !object ||
    !code.fieldsOf(object).some(({ name, value }) => name === 'type' && value?.from === string.from)
  )
    return [];
  const receiver = messages.writtenStoreOf(object);
  return types((_, store) => store === (receiver ?? store));
}

/** The object in which a field's name is being written. */
function objectAt(node: SyntaxNode, isAfterSeparator: boolean): SyntaxNode | null {
  const object = closest(
    node,
    ({ name }) => !/^(Property\w*|PatternProperty|VariableDefinition|[{,]|⚠)$/.test(name),
  );
  return object && isObject(object) && isAfterSeparator ? object : null;
}

function commonFirst(path: string, options: readonly Completion[]): Completion[] {
  const common = COMMON_MEMBERS.get(path) ?? [];
  return options.map((option) =>
    common.includes(option.label) ? { ...option, boost: 99 - common.indexOf(option.label) } : option,
  );
}

async function ofGlobals(path: string, word: string, membersOf: MembersOf): Promise<Completion[]> {
  const names = await membersOf(path || 'globalThis');
  if (path)
    return commonFirst(path, [...ofApi(`${path}.`, path.length + 1), ...names.map((label) => ({ label }))]);
  // With so many names, a fuzzy match would take the Enter after any word.
  const globals = names.filter((name) => name.startsWith(word) && name !== 'node');
  return [...ofApi(word), ...globals.map((label) => ({ label, boost: -1 }))];
}

export async function complete(
  context: CompletionContext,
  exercise: Exercise,
  membersOf: MembersOf,
): Promise<CompletionResult | null> {
  const { state, pos, explicit } = context;
  const tree = ensureSyntaxTree(state, state.doc.length, PARSE_MS) ?? syntaxTree(state);
  const node = tree.resolveInner(pos, -1);
  if (NO_CODE.test(node.name)) return null;
  const word = context.matchBefore(/[\w$]*/)?.text ?? '';
  const from = pos - word.length;
  const before = state.sliceDoc(Math.max(0, from - 200), from);
  const isAfterDot = /(?<!\.)\.$/.test(before);
  if (!word && !explicit && !isAfterDot && node.name !== 'String') return null;

  const code = new Code(state.doc.toString(), tree.topNode);
  const messages = new Messages(exercise, code, pos);
  const result = (start: number, options: readonly Completion[]): CompletionResult | null =>
    options.length > 0 ? { from: start, options: unique(options) } : null;
  if (node.name === 'String') {
    const isInside = /^['"][^'"]*$/.test(state.sliceDoc(node.from, pos));
    return isInside ? result(node.from + 1, inString(node, code, messages, exercise)) : null;
  }
  const fields = new Fields(code, messages);
  if (isAfterDot) {
    const owner = tree.resolveInner(from, -1).prevSibling;
    const path = /^\w+(\.\w+)*$/.test(code.text(owner)) ? code.text(owner) : '';
    const root = owner && path ? tree.resolveInner(owner.from, 1) : null;
    if (!root || code.definitionOf(root)) return owner && result(from, ofFields(fields.ofValue(owner)));
    if (code.text(root) === 'node') return result(root.from, ofApi(`${path}.${word}`));
    return result(from, await ofGlobals(path, word, membersOf));
  }
  const object = objectAt(node, /[{,]\s*(\/\/.*\s*)*$/.test(before));
  if (object) {
    const written = code.fieldsOf(object).filter(({ key }) => key.from !== from);
    const missing = fields.ofObject(object).filter(({ name }) => !written.some((one) => one.name === name));
    return result(from, ofFields(missing));
  }
  return /Definition$/.test(node.name) ? null : result(from, await ofGlobals('', word, membersOf));
}
