/** Tells Mermaid from other files, before the code that reads it is loaded. */
import { readJson } from '../../patterns/reading/json';
import { readText } from '../../patterns/reading/text';

/** The first line of a flowchart. */
export const FLOWCHART =
  /^[^\S\n\r]*(?:flowchart(?:-elk)?|graph)(?:[^\S\n\r]+(?:LR|RL|T[BD]|BT)\b|(?=[^\S\n\r]*(?:;|$)))/im;

const OTHER_DIAGRAM =
  /^[^\S\n\r]*(?:```mermaid|(?:sequence|class|state|er|requirement)Diagram|[a-z]+-beta\b|C4[A-Z][a-z]|pie (?:title|showData)|gitGraph|(?:architecture|block|gantt|journey|kanban|mindmap|packet|pie|quadrantChart|sankey|timeline|xychart|zenuml)[^\S\n\r]*$)/m;

export function isMermaid(text: string): boolean {
  return FLOWCHART.test(text) || OTHER_DIAGRAM.test(text);
}

/** The text of a file with a diagram; null for any other file. */
export function mermaidIn(bytes: Uint8Array): string | null {
  const read = readText(bytes);
  // A scenario may have a diagram in a comment.
  return read.ok && isMermaid(read.value.text) && !readJson(read.value.text).ok ? read.value.text : null;
}
