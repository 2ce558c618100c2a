/** How the run behind a figure of a report is repeated: as a moment for a link, or as a command. */
import type { Input } from '../../kernel/shared/input';
import { US_PER_S } from '../../kernel/shared/time';
import { changeBranch, createLog } from '../../run/shared/log';
import type { Moment } from '../../scenario/formats/links/moment';
import { parseInput } from '../../scenario/text/read-input';
import { ENGINE_REVISION, labRevision } from '../../scenario/formats/revision';
import { OWN_LAB, type Scenario } from '../../scenario/system/types';
import { quoted } from '../../scenario/text/words';
import { MOST_EVENTS } from '../../scenario/formats/links/write-moment';
import type { Sample } from './findings';

/** What a link needs to name a system: a lab in some revision or an own scenario, with its settings. */
export type ReplaySource = Pick<Moment, 'lab' | 'scenario' | 'program' | 'revision' | 'knobs' | 'speed'>;

export function ownReplaySource(scenario: Scenario, knobs: Moment['knobs'] = {}): ReplaySource {
  const revision = labRevision({ scenario, invariants: [] });
  return { lab: OWN_LAB, scenario, revision, knobs, speed: scenario.pace };
}

export function parseSampleInputs({ inputs }: Sample): Input[] {
  return inputs.flatMap((text, i) => {
    const read = parseInput(text, `i${i + 1}`);
    return read.ok ? read.value : [];
  });
}

/** A replay begins one second before the run goes wrong. */
export const replayStartUs = ({ wrongAtUs }: Sample): number => Math.max(0, wrongAtUs - US_PER_S);

/** The moment at which a replay begins. It has no hash, which would take another run of the system at full size. */
export function replayMoment(source: ReplaySource, sample: Sample): Moment {
  const us = replayStartUs(sample);
  return {
    ...source,
    engine: ENGINE_REVISION,
    seed: sample.seed,
    log: changeBranch(createLog(parseSampleInputs(sample)), { headUs: us }),
    us,
    events: MOST_EVENTS,
    hash: null,
    selection: null,
    views: [],
  };
}

/** @param start the command up to its options, such as `npx --no-install faultline run shop.json` */
export function formatReplayCommand(start: string, knobs: Moment['knobs'], sample: Sample): string {
  return [
    `${start} --seed ${sample.seed} --until ${sample.toUs / US_PER_S}s`,
    ...Object.entries(knobs).map(([knob, value]) => `--set ${quoted(`${knob}=${String(value)}`)}`),
    ...sample.inputs.map((input) => `--input ${quoted(input)}`),
  ].join(' ');
}
