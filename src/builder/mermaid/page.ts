/** Finds the diagrams of a text, which may be a whole page of Markdown, and picks the one that shows a system. */
import type { Checked } from '../../patterns/reading/checked';
import { placeIn } from '../../patterns/reading/text';
import { LIMITS } from '../../scenario/formats/scenarios/schema';
import { readArchitecture } from './architecture';
import { Mistake, titleOf, type Diagram } from './diagram';
import { isNamedComponent } from './evidence';
import { readFlowchart } from './flowchart';
import { HEAD, OTHER_HEAD } from './sign';

const COMMENT = /%%[^\S\n]{0,9}faultline:(.*)/gi;
const HEADING = /^#{1,6} (.{1,200})/gm;
const ABOUT_ARCHITECTURE =
  /ar(?:ch|qu)ite[ck]?tt?ur|topolog|overview|архитектур|架[构構]|構成|アーキテクチャ|아키텍처/i;
const MOST_DIAGRAMS = 100;

interface Found {
  read: Checked<Diagram>;
  at: number;
  /** The last heading of the page before it. */
  heading: string;
}

function diagramsIn(text: string): Found[] {
  const heads = new RegExp(HEAD, 'gim');
  const all: Found[] = [];
  for (let end = 0, head; all.length <= MOST_DIAGRAMS && (head = heads.exec(text));) {
    const before = text.slice(end, head.index);
    const heading = [...before.matchAll(HEADING)].at(-1)?.[1].trim() ?? all.at(-1)?.heading ?? '';
    const place = { at: head.index, heading };
    end = heads.lastIndex;
    try {
      const statements = (head.at(1) ? readArchitecture : readFlowchart)(text, end);
      const body = text.slice(head.index, statements.end);
      const comments = [...body.matchAll(COMMENT)].map((one) => one[1].trim());
      const ownTitle = head.at(1) ? /^[^\S\n]*title[^\S\n](.{0,2000})/m.exec(body) : null;
      const title = titleOf((ownTitle ?? /^[^\S\n]*title:(.{0,2000})/m.exec(before))?.[1] ?? '');
      all.push({ ...place, read: { ok: true, value: { ...statements, title, comments } } });
      // The next diagram may begin in the line at which this one has ended.
      end = heads.lastIndex = Math.max(end, text.lastIndexOf('\n', statements.end));
    } catch (error) {
      if (!(error instanceof Mistake)) throw error;
      all.push({ ...place, read: { ok: false, problem: error.message } });
    }
  }
  return all;
}

/** Comments count most, then boxes that name components, then the heading. A damaged diagram may be the system. */
function rankOf({ read, heading }: Found): number {
  const byHeading = ABOUT_ARCHITECTURE.test(heading) ? 1 : 0;
  if (!read.ok) return 2 + 3 * byHeading;
  const { boxes, comments } = read.value;
  if (comments.length > 0) return 7;
  const named = boxes.filter(isNamedComponent).length;
  if (named === 0) return 0;
  return byHeading + (named < 2 ? 1 : named < 0.4 * boxes.length ? 2.5 : 4.5);
}

function whyUnread(text: string): string {
  const keyword = OTHER_HEAD.exec(text)?.[1];
  if (keyword === 'architecture')
    return 'The line "architecture" needs a group or a service below it, as in “service db(database)[Orders]”.';
  return keyword
    ? `This is a Mermaid diagram of the kind “${keyword}”, which is not read. Draw the system as a "flowchart" or as "architecture".`
    : 'This is no Mermaid flowchart: begin it with a line such as "flowchart LR".';
}

/** @returns the diagram, and a note if the text has others */
export function readPage(saved: string): Checked<{ diagram: Diagram; notes: string[] }> {
  if (saved.length > LIMITS.fileBytes)
    return { ok: false, problem: 'The text has more than 1 MB: give only its diagram.' };
  const text = saved
    .replace(/\r\n?/g, '\n')
    .replace(/[“”„]/g, '"')
    .replace(/\u200B|\uFEFF/g, '')
    .trimEnd();
  const all = diagramsIn(text);
  if (all.length === 0) return { ok: false, problem: whyUnread(text) };
  if (all.length > MOST_DIAGRAMS)
    return { ok: false, problem: `The text has more than ${MOST_DIAGRAMS} diagrams: give only one.` };
  const ranks = all.map(rankOf);
  const { read, at, heading } = all[ranks.indexOf(Math.max(...ranks))];
  if (!read.ok) return read;
  const count = all.length + [...text.matchAll(new RegExp(OTHER_HEAD, 'gm'))].filter(isUnread).length;
  const where = placeIn(text, at).replace(/,.*/, '') + (heading && `, under “${heading.slice(0, 60)}”,`);
  const note = `The text has ${count} diagrams. The one at ${where} was read; give another one alone to read it.`;
  return { ok: true, value: { diagram: read.value, notes: count > 1 ? [note] : [] } };
}

/** A word such as "timeline" may also be a box, so only one that opens a block counts. */
function isUnread({ 1: keyword, index, input }: RegExpExecArray): boolean {
  return (
    !keyword.startsWith('architecture') && /mermaid\s*$/.test(input.slice(Math.max(0, index - 20), index))
  );
}
