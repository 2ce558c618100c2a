/** `--link` and `--base`: the way from a result to the same moment in the playground. */
import type { Input } from '../kernel/shared/input';
import { US_PER_S } from '../kernel/shared/time';
import type { Host } from '../library/host';
import { momentAtEnd } from '../library/moment';
import { readBase } from '../library/options';
import type { Subject } from '../library/subject';
import { NO_WAY, wayLines, wayTo, type Way } from '../library/way-to';
import type { RunSummary } from '../run/metrics/view';
import { Sweeper } from '../run/sweep/sweep';
import type { SweepPlan } from '../run/shared/sweep/sweep-plan';
import { checkMoment, MOMENT_LIMITS, type Moment } from '../scenario/formats/links/moment';
import { writeMoment } from '../scenario/formats/links/write-moment';
import { PLAYGROUND_COMMAND } from './command';

export interface LinkWords {
  link?: boolean;
  base?: string;
}

/** A run that is still to be made. */
type Run = Pick<SweepPlan, 'knobs' | 'inputs' | 'untilUs'> & { seed: number };

/** The page's own chart shows about so much of the past. */
const SHOWN_US = 15 * US_PER_S;
const CHART = { margin: 0.12, columns: 90, leastColumnUs: 100_000 };

/** A chart that begins before the first fault, so that it counts the same requests as the line above it. */
function chartFor(inputs: readonly Input[], untilUs: number): Moment['chart'] {
  const firstUs = Math.min(...inputs.map(({ atUs }) => atUs));
  if (untilUs - firstUs <= SHOWN_US) return undefined;
  const marginUs = CHART.margin * (untilUs - firstUs);
  const [fromUs, toUs] = [Math.max(0, firstUs - marginUs), untilUs + 2 * marginUs];
  const columnUs = Math.ceil((toUs - fromUs) / CHART.columns / CHART.leastColumnUs) * CHART.leastColumnUs;
  const whole = (us: number): number => Math.floor(us / columnUs) * columnUs;
  return toUs > MOMENT_LIMITS.us ? undefined : { fromUs: whole(fromUs), toUs: whole(toUs), columnUs };
}

export class Links {
  /** The address of the playground. */
  readonly base: string;
  private readonly host: Host;
  private readonly start: string | null;

  /**
   * Null when no link is wanted. `--base` alone asks for one too.
   * @throws UsageError for a wrong address
   */
  static wanted(host: Host, { link, base }: LinkWords): Links | null {
    return link === true || base !== undefined ? new Links(host, base) : null;
  }

  private constructor(host: Host, base: string | undefined) {
    this.host = host;
    this.base = readBase(base, '--base');
    this.start = base === undefined ? PLAYGROUND_COMMAND : null;
  }

  /** @param folder where a recording goes */
  async toEnd(found: Subject, inputs: readonly Input[], summary: RunSummary, folder = '.'): Promise<Way> {
    const moment = { ...momentAtEnd(found, inputs, summary), chart: chartFor(inputs, summary.untilUs) };
    const checked = checkMoment(writeMoment(moment));
    if (checked.ok) return wayTo(moment, this.base, folder);
    this.host.note(`This run can be neither a link nor a recording: ${checked.problem}`);
    return NO_WAY;
  }

  /** Searches and reports compute no hashes, so the run is made once more. */
  toRun(found: Subject, { seed, ...run }: Run, folder?: string): Promise<Way> {
    const { name: lab, scenario, invariants } = found;
    const plan: SweepPlan = {
      ...run,
      lab,
      scenario,
      invariants,
      axes: [],
      seeds: [seed, seed],
      inputWords: [],
    };
    return this.toEnd(found, run.inputs, new Sweeper(this.host.catalogue, plan).run(0).summary, folder);
  }

  /** With a line end; empty without a way. */
  text(way: Way | null | undefined): string {
    return wayLines(way ?? NO_WAY, this.start)
      .map((line) => `${line}\n`)
      .join('');
  }
}
