/**
 * The ways to the runs of a report. Each opens at the end of the time in which requests were counted, with the hash of
 * that moment. A system that had to be scaled down is too heavy to run again for each link, and so is any after Ctrl-C:
 * their links open where the failure begins.
 */
import { readInputs } from '../library/plan';
import { ownSubject, type Subject } from '../library/subject';
import type { Host } from '../library/host';
import { wayTo, type Way } from '../library/way-to';
import { labForOwnSystem } from '../run/shared/saved-moment';
import type { Fix } from '../report/shared/fixes/types';
import type { Report, Sample } from '../report/shared/findings';
import { ownReplaySource, replayMoment, type ReplaySource } from '../report/shared/replay';
import type { KnobValues } from '../scenario/model/build';
import { nameFor } from '../scenario/formats/file-names';
import type { Links } from './links';

export interface ReportLinks {
  /** The JSON of a report, with a way beside each run. */
  beside: (fixes: readonly Fix[]) => Promise<object>;
  /** For a terminal: the first row, the tipping load and each fix. */
  text: (fixes: readonly Fix[]) => Promise<string>;
}

export function reportLinks(
  host: Host,
  links: Links,
  found: Subject,
  source: ReplaySource,
  report: Report,
): ReportLinks {
  const { failures, slowness, load, slowRise, scale, coverage } = report;
  const isHashed = scale.factor === 1 && coverage.isComplete;
  // A large system has a recording for each row.
  const folder = `${nameFor(found.scenario.title) || 'system'}-report`;
  const wayOf = (subject: Subject, turned: KnobValues, { seed, toUs, inputs }: Sample): Promise<Way> =>
    links.toRun(
      subject,
      { seed, knobs: turned, untilUs: toUs, inputs: readInputs(host, subject, inputs) },
      folder,
    );
  const toRow = ({ run }: { run: Sample }) =>
    isHashed ? wayOf(found, source.knobs, run) : wayTo(replayMoment(source, run), links.base, folder);
  const toFix = async ({ scenario, run }: Fix) =>
    isHashed
      ? wayOf(ownSubject(found.name, scenario, (await labForOwnSystem(scenario)).invariants), {}, run)
      : wayTo(replayMoment(ownReplaySource(scenario), run), links.base, folder);
  return {
    async beside(fixes) {
      return {
        failures: await withWays(failures, toRow),
        slowness: await withWays(slowness, toRow),
        load: load && { ...load, ...(await toRow(load)) },
        slowRise: slowRise && { ...slowRise, ...(await toRow(slowRise)) },
        mends: await withWays(fixes, toFix),
      };
    },
    async text(fixes) {
      const [worst] = failures;
      const blocks = [`The first row: ${worst.title}.\n${links.text(await toRow(worst))}`];
      if (load?.tips) blocks.push(`The load at capacity.\n${links.text(await toRow(load))}`);
      for (const fix of fixes)
        blocks.push(`${fix.says}. Then ${fix.cures}.\n${links.text(await toFix(fix))}`);
      return `${blocks.join('\n')}\nWith --json, every row has its link.\n`;
    },
  };
}

/** One after the other, so that recordings are numbered in the order of the rows. */
async function withWays<T>(rows: readonly T[], wayOf: (row: T) => Promise<Way>): Promise<(T & Way)[]> {
  const linked: (T & Way)[] = [];
  for (const row of rows) linked.push({ ...row, ...(await wayOf(row)) });
  return linked;
}
