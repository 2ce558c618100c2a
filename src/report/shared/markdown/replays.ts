/** The ways from the rows of a report's Markdown to their runs: numbered links, or commands without a playground. */
import type { Moment } from '../../../scenario/formats/links/moment';
import { addressOf, LONG_LINK_CHARS, shortMoment } from '../../../scenario/formats/links/moment-link';
import { pack } from '../../../scenario/formats/pack';
import { digitsOf } from '../../../scenario/formats/revision';
import type { Sample } from '../findings';
import type { Fix } from '../fixes/types';
import { formatReplayCommand, ownReplaySource, replayMoment, type ReplaySource } from '../replay';
import { formatCodeBlock, formatFold } from './syntax';

export interface ReplayOptions {
  source: ReplaySource;
  /** The address of the playground; null for commands in place of links. */
  address: string | null;
  /** A command that runs the system, up to its options; null when there is none. */
  command: string | null;
}

export interface Replays {
  /** The cell that refers to a run; empty when it cannot be replayed. */
  cellOf: (run: Sample) => string;
  /** The fold with the commands, and the definitions of the links. */
  appendix: string;
}

const TOO_LONG = `A link to this system would have over ${LONG_LINK_CHARS.toLocaleString('en')} characters.`;

async function linkTo(address: string, moment: Moment): Promise<string | null> {
  const link = addressOf(address, moment.lab, await pack(shortMoment(moment)));
  return link.length <= LONG_LINK_CHARS ? link.replace(/[<>\\]/g, encodeURIComponent) : null;
}

/** @param runs those of the system as it is, in the order of their rows */
export async function prepareReplays(
  { source, address, command }: ReplayOptions,
  runs: readonly Sample[],
  fixes: readonly Fix[],
): Promise<Replays> {
  const all = [
    ...runs.map((run) => ({ run, from: source })),
    ...fixes.map(({ run, scenario }) => ({ run, from: ownReplaySource(scenario) })),
  ];
  const moments = all.map(({ run, from }) => replayMoment(from, run));
  const links = address === null ? [] : await Promise.all(moments.map((moment) => linkTo(address, moment)));
  // A document may hold several reports, and the first definition of a label would count for all of them.
  const prefix = digitsOf(moments).slice(0, 4);
  const cells = new Map<Sample, string>();
  const [definitions, commands]: string[][] = [[], []];
  for (const [i, { run, from }] of all.entries()) {
    const link = links.at(i);
    if (link) {
      const label = `${prefix}-${definitions.length + 1}`;
      cells.set(run, `[replay][${label}]`);
      definitions.push(`[${label}]: <${link}>`);
    } else if (command !== null && from === source) {
      cells.set(run, `run ${commands.length + 1}`);
      commands.push(`# run ${commands.length + 1}\n${formatReplayCommand(command, source.knobs, run)}`);
    }
  }
  const notes = [
    definitions.length > 0 && 'Each link opens its run in the playground, one second before it goes wrong.',
    links.includes(null) && TOO_LONG,
    commands.length > 0 && 'These commands repeat the runs.',
    fixes.some(({ run }) => !cells.has(run)) && '`report --json` has the scenario of each fix.',
  ];
  const appendix = formatFold('Replays', [
    notes.filter(Boolean).join(' '),
    commands.length > 0 ? formatCodeBlock('sh', commands.join('\n')) : '',
    definitions.join('\n'),
  ]);
  return { cellOf: (run) => cells.get(run) ?? '', appendix };
}
