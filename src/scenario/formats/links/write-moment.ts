/** Writes a moment. This needs no validation, so the page loads that only when it reads one. */
import type { Input } from '../../../kernel/shared/input';
import { fileStem } from '../file-names';
import type { Moment, MomentBranch, WrittenMoment } from './moment';
import { shortenScenario } from '../scenarios/shorten';
import { NOTE_LENGTH, TITLE_LENGTH } from '../text-lengths';

export const MOMENT_VERSION = 1;
/** As the position of a moment, it stands for all events up to the moment's time. */
export const MOST_EVENTS = 1e12;

/** Converts a moment to the form of files: plain data for JSON, in a fixed order. */
export function writeMoment(moment: Moment): WrittenMoment {
  const { log, scenario, ...rest } = moment;
  const table = inputTable(log.branches);
  return {
    version: MOMENT_VERSION,
    lab: rest.lab,
    ...(scenario ? { scenario: shortenScenario(scenario) } : {}),
    engine: rest.engine,
    revision: rest.revision,
    knobs: rest.knobs,
    seed: rest.seed,
    inputs: table.inputs,
    branches: log.branches.map(({ id, title, parentId, forkAtUs, headUs, inputs }, index) => ({
      id,
      title: title.slice(0, TITLE_LENGTH),
      parentId: log.branches.slice(0, index).some((one) => one.id === parentId) ? parentId : null,
      forkAtUs,
      headUs,
      inputs: inputs.map((one) => table.placeOf(one)),
    })),
    current: log.current,
    bookmarks: (log.bookmarks ?? []).map(({ id, branch: on, us, events, note }) => ({
      id,
      branch: on,
      us,
      events,
      note: note.slice(0, NOTE_LENGTH),
    })),
    us: rest.us,
    events: rest.events,
    selection: rest.selection,
    views: [...rest.views],
    speed: rest.speed,
    hash: rest.hash,
    ...optional(rest),
  };
}

type Optional = Pick<
  Moment,
  | 'beat'
  | 'pressUs'
  | 'chart'
  | 'why'
  | 'followed'
  | 'step'
  | 'code'
  | 'program'
  | 'variant'
  | 'numbers'
  | 'back'
>;

/** The optional fields that a moment has. */
export function optional({
  beat: lessonStep,
  pressUs,
  chart,
  why,
  followed,
  step,
  code,
  program,
  variant,
  numbers = {},
  back,
}: Optional): Optional {
  return {
    ...(lessonStep !== undefined && { beat: lessonStep }),
    ...(pressUs !== undefined && { pressUs }),
    ...(chart && { chart }),
    ...(why !== undefined && { why }),
    ...(followed !== undefined && { followed }),
    ...(step && { step }),
    ...(code && { code }),
    ...(program && { program }),
    ...(variant !== undefined && { variant }),
    ...(Object.keys(numbers).length > 0 && { numbers }),
    ...(back !== undefined && { back }),
  };
}

function writeInput(input: Input): WrittenMoment['inputs'][number] {
  const { id, atUs, untilUs, action, target, args, muted, switchesTo } = input;
  return {
    id,
    atUs,
    untilUs,
    action,
    target,
    args: [...args],
    muted,
    ...(switchesTo !== undefined && { switchesTo }),
  };
}

/** All different inputs of some branches. An input that was edited on one branch differs from the original. */
function inputTable(branches: readonly MomentBranch[]) {
  const places = new Map<string, number>();
  const inputs: WrittenMoment['inputs'] = [];
  const keyOf = (one: Input): string => JSON.stringify(writeInput(one));
  for (const one of branches.flatMap((each) => each.inputs)) {
    const key = keyOf(one);
    if (places.has(key)) continue;
    places.set(key, inputs.length);
    inputs.push(writeInput(one));
  }
  return { inputs, placeOf: (one: Input): number => places.get(keyOf(one)) ?? 0 };
}

/** The field that distinguishes a recording from a scenario, which never has it. */
export const MARK = 'faultline';

/** Text of a recording file, which is also readable for people. */
export function recordingText(moment: Moment): string {
  return `${JSON.stringify({ [MARK]: 'recording', ...writeMoment(moment) }, null, 2)}\n`;
}

/** The default file name of a recording. */
export function recordingName({ lab, us, scenario }: Pick<Moment, 'lab' | 'us'> & Partial<Moment>): string {
  return `${fileStem(lab, scenario)}-${(us / 1e6).toFixed(3)}s.faultline.json`;
}
