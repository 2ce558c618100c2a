/**
 * The short form of a moment, for links: one-letter fields, lists instead of objects, and no default values.
 */
import type { Moment, WrittenMoment } from './moment';
import { shortenScenario } from '../scenarios/shorten';
import { MOMENT_VERSION, writeMoment } from './write-moment';

/** Some programs cut longer links. */
export const MAX_LINK_CHARS = 2_000;
/** In place of a longer link, the command line saves a file, and the page offers the file first. */
export const LONG_LINK_CHARS = 8_000;

/** What to know about a link of this length; empty for a short one. */
export function describeLongLink(length: number): string {
  if (length <= MAX_LINK_CHARS) return '';
  const [chars, limit] = [length, MAX_LINK_CHARS].map((count) => count.toLocaleString('en'));
  return `This link has ${chars} characters. Some chats, mail programs and link shorteners cut links over ${limit}: there, share a file.`;
}

export const FIRST_TITLE = 'main';

/**
 * The end of the packed moment. It separates the moment from text that other programs add. Early links have no such
 * end.
 */
export const END = '.e';

/** The address of a packed moment of a lab, for this address of the page. */
export function addressOf(page: string, lab: string, packed: string): string {
  return `${page.replace(/#.*$/s, '')}#/${lab}/m/${MOMENT_VERSION}.${packed}${END}`;
}

/** The text of a link. The same moment always gives the same text. The address itself contains the lab. */
export function shortMoment(moment: Moment): string {
  const { branches, inputs, bookmarks, ...rest } = writeMoment({ ...moment, scenario: null });
  const scenario = moment.scenario ? shortenScenario(moment.scenario) : undefined;
  const ids = branches.map(({ id }) => id);
  return JSON.stringify({
    e: rest.engine,
    r: rest.revision,
    ...(Object.keys(rest.knobs).length > 0 ? { k: rest.knobs } : {}),
    s: rest.seed,
    ...(inputs.length > 0 ? { i: inputs.map(shortInput) } : {}),
    b: branches.map((branch, index) => shortBranch(branch, index, ids)),
    ...(rest.current === ids[0] ? {} : { c: rest.current }),
    ...(bookmarks.length > 0 ? { m: bookmarks.map((one) => shortBookmark(one, ids)) } : {}),
    t: [rest.us, rest.events],
    ...(rest.selection ? { x: shortSelection(rest.selection) } : {}),
    ...(rest.views.length > 0 ? { w: rest.views } : {}),
    p: rest.speed,
    ...(rest.hash === null ? {} : { h: rest.hash }),
    n: rest.beat,
    u: rest.pressUs,
    a: rest.chart && [rest.chart.fromUs, rest.chart.toUs, rest.chart.columnUs],
    y: rest.why,
    q: rest.followed,
    f: rest.step && [rest.step.size, rest.step.follows],
    l: rest.code,
    v: rest.variant,
    d: rest.numbers,
    g: rest.back,
    o: rest.program ? [rest.program.language, rest.program.source] : scenario,
  });
}

type WrittenInput = WrittenMoment['inputs'][number];
type WrittenBranch = WrittenMoment['branches'][number];
type WrittenBookmark = WrittenMoment['bookmarks'][number];

/** Time, action and target. If needed, the duration, arguments, id, whether it is muted, and its variant follow. */
function shortInput(
  { id, atUs, untilUs, action, target, args, muted, switchesTo }: WrittenInput,
  index: number,
): unknown[] {
  return trimmed([
    atUs,
    action,
    target,
    untilUs === null ? 0 : untilUs - atUs,
    args.length > 0 ? args : 0,
    id === inputId(index) ? 0 : id,
    muted ? 1 : 0,
    switchesTo ?? 0,
  ]);
}

/** Inputs as ranges of the list, and the head. If needed, fork, number of the parent, title and id follow. */
function shortBranch(branch: WrittenBranch, index: number, ids: readonly string[]): unknown[] {
  const { id, title, parentId, forkAtUs, headUs, inputs } = branch;
  return trimmed([
    stretches(inputs),
    headUs,
    forkAtUs,
    parentId === null ? 0 : ids.indexOf(parentId) + 1,
    title === FIRST_TITLE ? 0 : title,
    id === branchId(index) ? 0 : id,
  ]);
}

function shortBookmark({ id, branch, us, events, note }: WrittenBookmark, ids: readonly string[]): unknown[] {
  return [ids.indexOf(branch), us, events, note, id];
}

function shortSelection(selection: NonNullable<WrittenMoment['selection']>): unknown[] {
  if (selection.kind === 'node') return ['n', selection.id];
  if (selection.kind === 'link') return ['l', selection.from, selection.to];
  return ['m', selection.link, selection.number];
}

export const inputId = (index: number): string => `i${index + 1}`;
export const branchId = (index: number): string => `b${index}`;

/** A list without the zeros at its end. */
function trimmed(list: unknown[]): unknown[] {
  let length = list.length;
  while (list[length - 1] === 0) length--;
  return list.slice(0, length);
}

/** Numbers as pairs of a start and a count: `[0, 1, 2, 7]` becomes `[0, 3, 7, 1]`. */
function stretches(numbers: readonly number[]): number[] {
  const pairs: number[] = [];
  for (const number of numbers) {
    const last = pairs.length - 2;
    if (last >= 0 && pairs[last] + pairs[last + 1] === number) pairs[last + 1]++;
    else pairs.push(number, 1);
  }
  return pairs;
}
