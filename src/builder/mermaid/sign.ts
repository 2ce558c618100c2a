/** Tells Mermaid from other files, before the code that reads it is loaded. */
import { readJson } from '../../patterns/reading/json';
import { readText } from '../../patterns/reading/text';

/** Comments and titles, which may stand before the first statement of an architecture diagram. */
const PREAMBLE = String.raw`(?:\s+(?:(?:%%|title\b|acc(?:Title|Descr) ?:).*$|accDescr ?\{[^}]{0,2000}\})){0,50}`;
const DECLARATION_START = String.raw`(?:group|service|junction)[ \t]+[\w-]+[ \t]*(?:[(["']|in\b|%%|$)`;
const EDGE_START = String.raw`[\w-]+(?:\{group\})? ?: ?[LRTB] ?[<>-]`;
/** Without `-beta` the word could also be a heading or a box, so a statement must follow it. Needs the flag `m`. */
export const ARCHITECTURE_HEAD = String.raw`architecture(?:-beta\b|(?=${PREAMBLE}\s+(?:${DECLARATION_START}|${EDGE_START})))`;

/** The first line of a flowchart or of an architecture diagram. */
export const HEAD = new RegExp(
  String.raw`^[^\S\n\r]*(?:(?:flowchart(?:-elk)?|graph)(?:[^\S\n\r]+(?:LR|RL|T[BD]|BT)\b|(?=[^\S\n\r]*(?:;|$)))|(${ARCHITECTURE_HEAD}))`,
  'im',
);

/** The first word of any other diagram. */
export const OTHER_HEAD =
  /^[^\S\n\r]*((?:sequence|class|state|er|requirement)Diagram|[a-z]+-beta\b|C4[A-Z][a-z]+|pie(?= title| showData)|gitGraph|(?:architecture|block|gantt|journey|kanban|mindmap|packet|pie|quadrantChart|sankey|timeline|xychart|zenuml)(?=[^\S\n\r]*$))/m;

export function isMermaid(text: string): boolean {
  return HEAD.test(text) || OTHER_HEAD.test(text) || /^[^\S\n\r]*```mermaid/m.test(text);
}

/** The text of a file with a diagram; null for any other file. */
export function mermaidIn(bytes: Uint8Array): string | null {
  const read = readText(bytes);
  // A scenario may have a diagram in a comment.
  return read.ok && isMermaid(read.value) && !readJson(read.value).ok ? read.value : null;
}
