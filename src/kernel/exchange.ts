/**
 * Types of the messages between the nodes of a system. A system declares its messages once, in `messages.ts`. The
 * context, received messages and ends of calls take their types from that declaration. These types do not exist at
 * run time.
 */
import type { CallOptions } from './contract';
import type { CallEnd, Good, Message, NodeId, Status } from './message';
import type { Plain } from './plain';

/**
 * One type of message: a question with its answer, a note, or both. `refusal` is the body of an answer that is not
 * good, where such an answer has one.
 */
export type Exchange =
  { question: Plain; answer: Plain; refusal?: Plain; note?: Plain } | { note: Plain; question?: undefined };

/** The messages of a system by their types: `{ read: { question: { key: number }; answer: Row } }`. */
export type Messages = Readonly<Record<string, Exchange>>;

declare const SIDES: unique symbol;

/**
 * The messages of a node that stands between two systems. It receives and answers the messages of `In`, and it sends
 * those of `Out`. Both systems may give different messages the same type.
 */
export type Between<In, Out> = { readonly [SIDES]: { readonly in: In; readonly out: Out } };

/** The messages that a node receives. */
export type Incoming<M> = M extends Between<infer In, unknown> ? In : M;

/** The messages that a node sends. */
export type Outgoing<M> = M extends Between<unknown, infer Out> ? Out : M;

/** Types of the messages that are questions, and of those that are notes. */
export type Questions<M> = { [T in keyof M]: M[T] extends { question: Plain } ? T : never }[keyof M] & string;
type Notes<M> = { [T in keyof M]: M[T] extends { note: Plain } ? T : never }[keyof M] & string;

type QuestionOf<E> = E extends { question: infer Q extends Plain } ? Q : never;
type NoteOf<E> = E extends { note: infer N extends Plain } ? N : never;
type AnswerOf<E> = E extends { answer: infer A extends Plain } ? A : never;
type RefusalOf<E> = E extends { refusal: infer R extends Plain } ? R | null : null;

/** The body of a question of this message type, for helpers that send several types of questions. */
export type Question<M, T extends keyof M> = QuestionOf<M[T]>;

/** The rest of the arguments: a body that may be null can be left out. */
type Body<B> = null extends B ? [body?: B, bytes?: number] : [body: B, bytes?: number];

/** The reply that belongs to a status. For an unknown message type the reply is unknown, too. */
type Back<M, T extends string, S extends Status> = string extends T
  ? Plain
  : T extends keyof M
    ? S extends Good
      ? AnswerOf<M[T]>
      : RefusalOf<M[T]>
    : null;

/** The functions by which a node of a system sends messages. */
interface TypedTalk<M> {
  /** Sends a one-way message. */
  send<T extends Notes<M>>(to: NodeId, type: T, ...note: Body<NoteOf<M[T]>>): void;
  /** Sends a request; `onOutcome` is called exactly once with its end. @returns the call's id, never 0. */
  call<T extends Questions<M>>(to: NodeId, type: T, question: Question<M, T>, options?: CallOptions): number;
  /** Answers a request received. */
  reply<T extends string, S extends Status>(
    message: Message<T>,
    status: S,
    ...answer: Body<Back<M, T, S>>
  ): void;
}

/** The same functions when the types of the messages are unknown. */
interface PlainTalk {
  send(to: NodeId, type: string, body?: Plain, bytes?: number): void;
  call(to: NodeId, type: string, body: Plain, options?: CallOptions): number;
  reply(message: Message, status: Status, body?: Plain, bytes?: number): void;
}

declare const MESSAGES: unique symbol;

/** Only the compiler uses the symbol: it finds the messages of a context by it. */
export type Talk<M> = (string extends keyof M
  ? PlainTalk
  : Pick<TypedTalk<Outgoing<M>>, 'send' | 'call'> & Pick<TypedTalk<Incoming<M>>, 'reply'>) & {
  readonly [MESSAGES]?: M;
};

type Request<T extends string, B> = Message<T, B> & { readonly role: 'request' | 'control' };
type Note<T extends string, B> = Message<T, B> & { readonly role: 'note' };

/**
 * Stands for each type that a system does not list: scenarios may connect any nodes. A system whose nodes take messages
 * of every type lists their question and answer under this name. Otherwise nothing is known of their bodies.
 */
export type OtherType = 'any other type';

type Other<M> =
  M extends Record<OtherType, Exchange>
    ? Message<OtherType, QuestionOf<M[OtherType]>> & { readonly role: Exclude<Message['role'], 'reply'> }
    : Message<OtherType>;

/** A request that a node of a system has received. */
export type Asked<M, T extends Questions<M> = Questions<M>> = {
  [K in T]: Request<K, QuestionOf<M[K]>>;
}[T];

/** A note that a node of a system has received. */
export type ReceivedNote<M, T extends Notes<M> = Notes<M>> = { [K in T]: Note<K, NoteOf<M[K]>> }[T];

/** Any message that may arrive at a node of a system. Its `type` determines the type of its body. */
export type Received<M> = string extends keyof M ? Message : Asked<M> | ReceivedNote<M> | Other<M>;

type Reply<T extends string, E> = Message<T, AnswerOf<E> | RefusalOf<E>> & { readonly role: 'reply' };

/** Any message between the nodes of a system: the subject of an entry of the trace, for invariants. */
export type Sent<M> = Received<M> | { [K in Questions<M>]: Reply<K, M[K]> }[Questions<M>];

type EndOf<T extends string, E> = Omit<CallEnd, 'type' | 'status' | 'answer'> & { readonly type: T } & (
    | { readonly status: Good; readonly answer: AnswerOf<E> | null }
    | { readonly status: Exclude<Status, Good>; readonly answer: RefusalOf<E> }
  );

/**
 * The end of a call that a node of a system has made. `type` and `status` determine the type of the answer. The
 * answer can always be null, since scenarios may connect any nodes.
 */
export type Ended<M, T extends Questions<M> = Questions<M>> = string extends keyof M
  ? CallEnd
  : { [K in T]: EndOf<K, M[K]> }[T];
