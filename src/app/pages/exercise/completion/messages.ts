/** The messages that a program deals with: those of its exercise, and those that it sends and handles itself. */
import { javascriptLanguage } from '@codemirror/lang-javascript';
import type { Exercise } from '../../../../exercises/shared/list';
import {
  argumentsOf,
  callAround,
  Code,
  functionReturning,
  isFunction,
  isSame,
  partsOf,
  wrapped,
  type SyntaxNode,
} from './tree';

export interface Field {
  name: string;
  /** A value from the task. */
  example?: string;
  info?: string;
}

export interface Message {
  type: string;
  /** The store that gets it, such as `lin-kv`. Empty for a node with the learner's code. */
  store: string;
  request: Field[];
  response: Field[];
  note?: string;
}

function parsed(example: string): { type?: string; fields: Field[] } {
  const source = `(${example})`;
  const top = javascriptLanguage.parser.parse(source).topNode;
  const code = new Code(source, top);
  const [object = top] = code.all('ObjectExpression');
  const fields = code.fieldsOf(object).map(({ name, value }) => ({ name, example: code.text(value) }));
  return { type: code.typeOf(object), fields };
}

/** A note that begins with `To lin-kv` names the receiver. */
export function messagesOfTask({ messages }: Exercise): Message[] {
  return messages.map(({ ask, answer, note }) => {
    const { type = '', fields } = parsed(ask);
    const store = /^To ([\w-]+)/.exec(note ?? '')?.[1] ?? '';
    return { type, store, request: fields, response: parsed(answer).fields, note };
  });
}

export const isSending = (callee: string): boolean => callee === 'node.rpc' || callee === 'node.send';

export class Messages {
  readonly all: Message[];
  readonly handlers: { type: string; handler: SyntaxNode }[];
  private readonly code: Code;
  private readonly ofTask: Message[];
  private readonly cursor: number;

  /** @param cursor the word there is unfinished, and names no type or field */
  constructor(exercise: Exercise, code: Code, cursor: number) {
    this.code = code;
    this.cursor = cursor;
    this.ofTask = messagesOfTask(exercise);
    this.handlers = code.all('CallExpression').flatMap((call) => {
      const [first, second] = code.callee(call) === 'node.on' ? argumentsOf(call) : [];
      const type = first && this.isFinished(first) && code.string(first);
      return type && second ? [{ type, handler: code.valueOf(second) }] : [];
    });
    this.all = [...this.ofTask, ...this.sent(), ...this.handled()];
  }

  typeHandledBy(handler: SyntaxNode | null): string | undefined {
    return this.handlers.find((one) => isSame(one.handler, handler))?.type;
  }

  /** The receiver of an object that is written in `node.rpc` or `node.send`: empty for a node, undefined if unknown. */
  writtenStoreOf(object: SyntaxNode): string | undefined {
    const { call } = callAround(wrapped(object)) ?? {};
    if (!call || !isSending(this.code.callee(call))) return undefined;
    const name = this.code.string(argumentsOf(call).at(0));
    return this.ofTask.find(({ store }) => store === name)?.store ?? '';
  }

  /** A message of a store's type that goes through a function of the program is taken to reach that store. */
  storeOf(object: SyntaxNode, type: string): string {
    const { store = '' } = this.ofTask.find((one) => one.type === type && one.store) ?? {};
    return this.writtenStoreOf(object) ?? store;
  }

  fields(type: string, store: string, of: 'request' | 'response'): Field[] {
    return this.all.filter((one) => one.type === type && one.store === store).flatMap((one) => one[of]);
  }

  private isFinished({ from, to }: SyntaxNode): boolean {
    return this.cursor < from || to < this.cursor;
  }

  private fieldsIn(object: SyntaxNode): Field[] {
    return this.code.fieldsOf(object).flatMap(({ name, key }) => (this.isFinished(key) ? [{ name }] : []));
  }

  private sent(): Message[] {
    return this.code.all('ObjectExpression').flatMap((object) => {
      const type = this.code.typeOf(object);
      const value = this.code.fieldsOf(object).find(({ name }) => name === 'type')?.value;
      if (!type || !value || !this.isFinished(value)) return [];
      return [{ type, store: this.storeOf(object, type), request: this.fieldsIn(object), response: [] }];
    });
  }

  private handled(): Message[] {
    const objects = this.code
      .all('ObjectExpression')
      .map((object) => ({ object, of: functionReturning(object) }));
    return this.handlers.map(({ type, handler }) => {
      const body = isFunction(handler) ? partsOf(handler.getChild('ParamList')).at(0) : undefined;
      return {
        type,
        store: '',
        request: body?.name === 'ObjectPattern' ? this.fieldsIn(body) : [],
        response: objects.flatMap(({ object, of }) => (isSame(of, handler) ? this.fieldsIn(object) : [])),
      };
    });
  }
}
