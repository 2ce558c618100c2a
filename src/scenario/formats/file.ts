/** Reads a file that a user opens: a scenario, a recording, a guide or a talk, saved by any program. Pure. */
import type { Checked } from '../../patterns/reading/checked';
import { withPlace, type Whereabouts } from './checking';
import { checkGuide, type OwnGuide } from './guides/guide-file';
import { readJson, type Path } from '../../patterns/reading/json';
import type { Moment } from './links/moment';
import { isRecording, readRecording } from './recording';
import { checkScenario, LIMITS } from './scenarios/schema';
import { readText } from '../../patterns/reading/text';
import type { Talk } from './talks/talk';
import { checkTalk } from './talks/talk-file';
import type { Scenario } from '../system/types';

const BYTES_PER_MB = 1_000_000;
/** A file with a diagram has been read as Mermaid before it gets here. */
const MERMAID_NAME = /\.(mmd|mermaid)$/i;
const NO_DIAGRAM = 'it has no Mermaid diagram. Begin it with a line such as “flowchart LR”.';

/** The possible contents of a file. */
export type FileContent =
  | { scenario: Scenario; moment: null }
  | { scenario: null; moment: Moment }
  | { scenario: null; moment: null; guide: OwnGuide }
  | { scenario: null; moment: null; talk: Talk };

/** The reason why a file is too large, or null. @param bytes its size */
export function sizeProblem(name: string, bytes: number): string | null {
  if (bytes <= LIMITS.fileBytes) return null;
  const [size, limit] = [bytes / BYTES_PER_MB, LIMITS.fileBytes / BYTES_PER_MB];
  return `${name} was not opened: it has ${size.toFixed(1)} MB, and at most ${limit.toFixed(0)} MB are read.`;
}

/** Reads a file. The result is its content, or one sentence with the problem, its place and its cause. */
export function readFile(name: string, bytes: Uint8Array): Checked<FileContent> {
  const json = readJsonFile(name, bytes);
  if (!json.ok) return json;
  const read = contentOf(json.value);
  return read.ok ? read : notOpened(name, read.problem);
}

interface JsonFile {
  content: unknown;
  whereabouts: Whereabouts;
}

/** The unchecked content of a file, and the places of its parts. */
export function readJsonFile(name: string, bytes: Uint8Array): Checked<JsonFile> {
  const tooLarge = sizeProblem(name, bytes.length);
  if (tooLarge !== null) return { ok: false, problem: tooLarge };
  const read = jsonOf(bytes, name);
  return read.ok ? read : notOpened(name, read.problem);
}

/** Tells whether a file is meant as a challenge, even if it has mistakes. */
export function isChallenge(bytes: Uint8Array): boolean {
  const json = readJsonFile('', bytes);
  const content = json.ok ? json.value.content : null;
  if (isRecording(content)) return content.faultline === 'challenge';
  return typeof content === 'object' && content !== null && 'given' in content && 'targets' in content;
}

/** Tells whether a file is meant as a talk, even if it has mistakes. A guide of version 1 has stops in place of slides. */
export function isTalk(content: unknown): boolean {
  if (!isRecording(content) || content.faultline !== 'guide' || 'stops' in content) return false;
  return 'slides' in content || ('version' in content && content.version !== 1);
}

/** For each field that only one format has: the name of that format, and the mark that its files need. */
const MARKED_FORMATS = [
  ['branches', 'recording', 'recording'],
  ['stops', 'guide', 'guide'],
  ['slides', 'talk', 'guide'],
] as const;

/** The problem of a file that lacks its mark and would be mistaken for a scenario, or null. */
export function missingMarkProblem(content: unknown): string | null {
  if (typeof content !== 'object' || content === null || isRecording(content) || 'nodes' in content)
    return null;
  const format = MARKED_FORMATS.find(([field]) => field in content);
  return format ? `it looks like a ${format[1]}, so it needs the field "faultline": "${format[2]}".` : null;
}

export function notOpened(name: string, problem: string): Checked<never> {
  return { ok: false, problem: `${name} was not opened: ${problem}` };
}

/**
 * Adds the place in the file to a sentence about a problem that was found later, while the model was made. @param
 * path the path in the scenario, or a knob, as in a `ScenarioProblem`
 */
export function placedInFile(bytes: Uint8Array, sentence: string, path: Path): string {
  const read = readText(bytes);
  const json = read.ok ? readJson(read.value) : read;
  if (!json.ok || path.length === 0) return sentence;
  const { value, placeOf } = json.value;
  const isInside = isRecording(value) && path[0] !== 'knobs';
  // A recording of a lab contains no scenario.
  if (isInside && !Object.hasOwn(value, 'scenario')) return sentence;
  // In the short form, nodes and links have other indices.
  if (isInside && path[0] !== 'programs' && JSON.stringify(value.scenario).includes('"count":'))
    return sentence;
  return withPlace(sentence, ` (${placeOf(isInside ? ['scenario', ...path] : path)})`);
}

/** The same for a file of any size. The problem is the end of a sentence. */
export function jsonOf(bytes: Uint8Array, name = ''): Checked<JsonFile> {
  const read = readText(bytes);
  if (!read.ok) return { ok: false, problem: `${read.problem}.` };
  if (read.value.trim() === '') return { ok: false, problem: 'it is empty.' };
  const json = readJson(read.value);
  if (!json.ok && MERMAID_NAME.test(name)) return { ok: false, problem: NO_DIAGRAM };
  if (!json.ok) return { ok: false, problem: `it is not JSON (${json.problem}).` };
  const whereabouts = (path: readonly PropertyKey[]): string => ` (${json.value.placeOf(path)})`;
  return { ok: true, value: { content: withoutSchema(json.value.value), whereabouts } };
}

function contentOf({ content, whereabouts }: JsonFile): Checked<FileContent> {
  const problem = missingMarkProblem(content);
  if (problem !== null) return { ok: false, problem };
  if (isTalk(content)) {
    const talk = checkTalk(content, whereabouts);
    return talk.ok ? { ok: true, value: { scenario: null, moment: null, talk: talk.value } } : talk;
  }
  if (isRecording(content) && content.faultline === 'guide') {
    const guide = checkGuide(content, whereabouts);
    return guide.ok ? { ok: true, value: { scenario: null, moment: null, guide: guide.value } } : guide;
  }
  if (isRecording(content)) {
    const recording = readRecording(content, whereabouts);
    return recording.ok ? { ok: true, value: { scenario: null, moment: recording.value } } : recording;
  }
  const checked = checkScenario(content, whereabouts);
  return checked.ok ? { ok: true, value: { scenario: checked.value, moment: null } } : checked;
}

/** The content without the field that tells editors the schema of the file. */
function withoutSchema(content: unknown): unknown {
  if (typeof content !== 'object' || content === null || Array.isArray(content)) return content;
  return Object.fromEntries(Object.entries(content).filter(([name]) => name !== '$schema'));
}
