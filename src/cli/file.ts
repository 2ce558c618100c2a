/** Opens a scenario, a recording or a guide from a file, like the page. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { isCodeFile } from '../exercises/shared/code-file';
import { programAsMade } from '../exercises/shared/moment';
import { INVARIANTS, scenarioOf } from '../exercises/shared/scenario';
import { loadLesson } from '../labs/lessons';
import { bytesOf } from '../library/bytes';
import { ownSubject, scopeOfLab, type Subject } from '../library/subject';
import { UsageError } from '../library/usage-error';
import { createLog } from '../run/shared/log';
import { labForOwnSystem, labNamedIn, labAtRevision } from '../run/shared/saved-moment';
import { findSlideLab } from '../run/shared/saved-slide';
import { COMPARE_PATH } from '../scenario/lab/compare-pattern';
import { buildModel, ScenarioProblem } from '../scenario/model/build';
import { builtIn, loadAllParts, loadParts } from '../scenario/model/parts';
import { isChallenge, jsonOf, placedInFile, sizeProblem, type FileContent } from '../scenario/formats/file';
import { stopSetup, stopUs } from '../scenario/formats/guides/guide';
import type { OwnGuide } from '../scenario/formats/guides/guide-file';
import type { Moment } from '../scenario/formats/links/moment';
import { readShortMoment } from '../scenario/formats/links/read-moment-link';
import { unpack } from '../scenario/formats/unpack';
import { isRecording, readRecording } from '../scenario/formats/recording';
import { isRevisionOf } from '../scenario/formats/revision';
import { isRunSlide, type Talk } from '../scenario/formats/talks/talk';
import { CODE_LAB, type Program } from '../scenario/system/types';
import { counted } from '../scenario/text/wording';
import { readJson } from '../patterns/reading/json';
import { readWithKinds } from '../scenario/written/file';
import { fromMermaid } from '../builder/mermaid/from-mermaid';
import { mermaidIn } from '../builder/mermaid/sign';
import { savedVariantProblem } from '../scenario/lab/variant-id';
import { variantLessonOf } from '../scenario/lab/variants';
import { guessesText } from './guesses';
import { note } from './note';
import { describeUnknownLab } from './slides/names';

/** In JSON, a byte of code takes at most six. */
const RECORDING_BYTES = 8_000_000;

/** Tells whether a word is a file: the file exists, or the word cannot be the name of a lab. */
export function isFile(word: string): boolean {
  return /[./\\]/.test(word) || existsSync(word);
}

/** @throws UsageError for a file that cannot be opened */
export async function openFile(path: string): Promise<Subject> {
  const large = largeRecordingAt(path);
  if (large) return withParts(await openRecording(path, large));
  const bytes = bytesOf(path);
  const flowchart = mermaidIn(bytes);
  if (flowchart !== null) return openFlowchart(path, flowchart);
  if (isChallenge(bytes))
    throw new UsageError(
      `${path} is a challenge, and no system. judge takes it before the file of a design.`,
    );
  const subject = await withParts(await subjectOf(path, await readContent(path, bytes)));
  try {
    buildModel(builtIn, subject.scenario, subject.recorded?.moment.knobs);
  } catch (error) {
    if (!(error instanceof ScenarioProblem)) throw error;
    throw new UsageError(`${path} was not opened: ${placedInFile(bytes, error.message, error.path)}`);
  }
  return subject;
}

/** @throws UsageError for a file that cannot be read */
export async function readContent(path: string, bytes: Uint8Array): Promise<FileContent> {
  const read = await readWithKinds(builtIn, loadParts, { name: path, bytes });
  if (!read.ok)
    throw new UsageError(
      isCodeFile(path)
        ? `${path} is code, and no system. test takes it after the name of an exercise.`
        : read.problem,
    );
  return read.value;
}

async function withParts(subject: Subject): Promise<Subject> {
  await loadParts(subject.scenario, subject.invariants);
  return subject;
}

/** A recording of an exercise holds its code, so it may be larger than other files. Null for any other file. */
function largeRecordingAt(path: string): Moment | null {
  const size = existsSync(path) ? statSync(path).size : 0;
  if (sizeProblem(path, size) === null || size > RECORDING_BYTES) return null;
  const json = jsonOf(readFileSync(path));
  const read = json.ok && isRecording(json.value.content) ? readRecording(json.value.content) : null;
  return read?.ok && read.value.program ? read.value : null;
}

const MOMENT_LINK = new RegExp(
  String.raw`#/((?:(?:code|outages)/)?[\w-]+)(?:/${COMPARE_PATH})?/m/(\d+)\.([\w-]*)`,
);

/** The run in a link to a moment; null for any other word. The link holds all of it, so nothing is fetched. */
export async function openLink(word: string): Promise<Subject | null> {
  const parts = MOMENT_LINK.exec(word.replace(/\s/g, ''));
  if (!parts) return null;
  const text = await unpack(parts[3]);
  const json = text.ok ? readJson(text.value) : text;
  const read = json.ok ? readShortMoment(parts[1], Number(parts[2]), json.value.value) : json;
  if (!read.ok) throw new UsageError(`The link was not opened: ${read.problem}`);
  return { ...(await openRecording('The link', read.value)), name: word };
}

async function openFlowchart(path: string, text: string): Promise<Subject> {
  await loadAllParts();
  const read = fromMermaid(builtIn, text);
  if (!read.ok) throw new UsageError(`${path} was not opened: ${read.problem}`);
  note(guessesText(read.value));
  return ownSubject(path, read.value.scenario);
}

async function describeTalk(path: string, { slides }: Talk): Promise<string> {
  const lines = [
    `${path} is a talk of ${counted(slides.length, 'slide')}, and no single run: verify it with check, or drop it on the page to present it.`,
  ];
  for (const [index, slide] of slides.entries())
    if (isRunSlide(slide) && !(await findSlideLab(slide)))
      lines.push(`Slide ${index + 1}: ${describeUnknownLab(slide.lab)}`);
  return lines.join('\n');
}

async function subjectOf(path: string, content: FileContent): Promise<Subject> {
  if ('talk' in content) throw new UsageError(await describeTalk(path, content.talk));
  if ('guide' in content) return openGuide(path, content.guide);
  if (content.moment) return openRecording(path, content.moment);
  return ownSubject(path, content.scenario, (await labForOwnSystem(content.scenario)).invariants);
}

async function openExercise(path: string, moment: Moment, program: Program): Promise<Subject> {
  const id = moment.lab.slice(CODE_LAB.length);
  const exercise = (await import('../exercises/shared/list')).exerciseOf(id);
  if (!exercise) throw new UsageError(`${path} was not opened: there is no exercise called ${id}.`);
  const made = programAsMade(exercise, program, moment.revision);
  const subject = ownSubject(path, scenarioOf(exercise, made), INVARIANTS);
  return { ...subject, charts: [], recorded: { moment, known: isRevisionOf(subject, moment.revision) } };
}

async function openRecording(path: string, moment: Moment): Promise<Subject> {
  if (moment.program) return openExercise(path, moment, moment.program);
  const today = await labNamedIn(moment);
  if (!today) throw new UsageError(`${path} was not opened: there is no lab called ${moment.lab}.`);
  const made = await labAtRevision(moment, today);
  const { scenario, invariants, outcomes = [], charts } = made ?? today;
  const recorded = { moment, known: made !== null };
  const ofToday = await loadLesson(moment.lab);
  const lesson = variantLessonOf(made, today, ofToday);
  const problem = savedVariantProblem(moment, lesson ?? ofToday);
  if (problem !== null) note(problem);
  const showsVariant = moment.variant !== undefined || moment.beat === 0;
  const variant =
    showsVariant && lesson?.variants
      ? { lab: today, lesson, knobs: moment.knobs, id: moment.variant }
      : undefined;
  return {
    name: path,
    scenario,
    invariants,
    outcomes,
    charts,
    scope: scopeOfLab(made ?? today),
    lesson: moment.scenario ? undefined : lesson,
    variant,
    recorded,
  };
}

/** A guide is a recording of the run that leads to its last stop. */
async function openGuide(path: string, own: OwnGuide): Promise<Subject> {
  const today = await labNamedIn(own);
  if (!today) throw new UsageError(`${path} was not opened: there is no lab called ${own.lab}.`);
  const lab = (await labAtRevision(own, today)) ?? today;
  const guide = { id: 'own', title: own.title, stops: own.stops };
  const last = own.stops.length - 1;
  const { knobs, seed, inputs } = stopSetup(lab, guide, last);
  const run = { knobs, seed, log: createLog(inputs), us: stopUs(own.stops[last]), events: 0, hash: null };
  const subject = await openRecording(path, { ...own, ...run, selection: null, views: [], speed: 1 });
  return { ...subject, guide: { lab, guide, own } };
}
