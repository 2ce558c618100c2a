// Warnings about values that a message or the disk has changed. They have no effect on the run.
import { note } from './effects.js';
import { stringify, written } from './json.js';

/** @type {Record<string, boolean>} */
const warned = {};

/** Warns once for each line and topic. @param {number} line @param {string} topic @param {string} text */
export function warn(line, topic, text) {
  if (warned[line + topic]) return;
  warned[line + topic] = true;
  note(`w\t${line}\t${stringify(text)}\t${stringify(topic)}`);
}

/** @param {number} line @param {string} [lead] */
export const inLine = (line, lead = 'in') => (line > 0 ? ` ${lead} line ${line}` : '');

/** @param {string} name */
export const quoted = (name) => stringify(name.slice(0, 40));

/** Warns of what the last write has changed. @param {number} line @param {string} place */
export function warnOfChanges(line, place) {
  for (const [what, [field, result, cure]] of Object.entries(written.changes ?? {})) {
    const part = /^\d+$/.test(field) ? `at index ${field}` : `in the field ${quoted(field)}`;
    warn(line, what, `${place} has ${what} ${field ? part : 'as its value'}. JSON ${result}: ${cure}.`);
  }
}
