/**
 * Follows a session with a recording of its run, and with one for each of a few actions in which that action is muted.
 * All are sampled at fixed times, so what they count does not depend on how the session got to its playhead.
 */
import { copyPlain } from '../../../kernel/plain';
import { isFaultName, type Input } from '../../../kernel/shared/input';
import { US_PER_S } from '../../../kernel/shared/time';
import { Simulation } from '../../../kernel/simulation';
import { copyWorld } from '../../../kernel/world';
import { COUNTED_US } from '../../../scenario/lab/signals';
import { checkpointAtTime, takeCheckpoint } from '../../history/checkpoints';
import { firstDifferenceUs } from '../../history/difference';
import type { Session } from '../../session';
import { actionsOf, type UserAction } from '../actions';
import {
  beginResult,
  cutOffNodes,
  findOutcome,
  isSpiking,
  sentSince,
  type ActionResult,
} from './action-result';
import { compareRow, rowsToCompare, type Comparisons } from './evidence';
import { Recording, startRecording, type SavedRecording, type Setup } from './recording';
import type { Tally } from './tally';

/** What happened from one action to the next. */
export interface Period {
  tally: Tally;
  comparisons: Comparisons;
  result: ActionResult;
}

interface Progress {
  us: number;
  closed: readonly Period[];
  /** Null before the first action. Its tally is in the recording. */
  open: Omit<Period, 'tally'> | null;
}

function copyProgress({ us, closed, open }: Progress): Progress {
  return { us, closed, open: open && { ...open, comparisons: new Map(open.comparisons) } };
}

interface Checkpoint extends Progress {
  actual: SavedRecording;
  muted: ReadonlyMap<string, SavedRecording>;
}

/** The baseline is measured for this long before the first action. */
const BASELINE_US = 6 * US_PER_S;
/** Each of these runs costs as much as the run itself. */
const MAX_MUTED = 4;
const CHECKPOINTS = { minEvents: 5_000, count: 24, bytes: 32 * 2 ** 20 };

export class IncidentRecorder {
  readonly setup: Setup;
  actual: Recording;
  actions: UserAction[];
  private inputs: readonly Input[];
  private muted = new Map<string, Recording>();
  private progress: Progress;
  private checkpoints: Checkpoint[];
  private readonly tickUs: number;

  /** The session must have an input that is not muted. */
  constructor({ model, kept, branch }: Session, setup: Setup) {
    this.setup = setup;
    this.inputs = branch.inputs;
    this.actions = actionsOf(this.inputs, setup.secondUs);
    this.tickUs = COUNTED_US * Math.ceil(setup.secondUs / US_PER_S);
    const us = Math.max(0, this.actions[0].atUs - BASELINE_US) - 1;
    const sim = new Simulation(model, {
      world: copyWorld(checkpointAtTime(kept, us).world),
      without: ['hash'],
    });
    sim.advance(us);
    const actual = startRecording(setup, sim.world);
    this.progress = { us, closed: [], open: null };
    this.checkpoints = [{ ...this.progress, actual, muted: new Map() }];
    this.actual = new Recording(setup, actual, this.inputs);
  }

  /** Whether the recorder can follow these inputs. Its baseline depends on the time of the first action. */
  canFollow(inputs: readonly Input[]): boolean {
    return firstDifferenceUs(this.inputs, inputs) > this.actions[0].atUs;
  }

  /** The periods up to the session's playhead, one for each action that has been applied. */
  periodsAt({ branch: { inputs }, playheadUs }: Session): Period[] {
    const validUntilUs = firstDifferenceUs(this.inputs, inputs) - 1;
    if (inputs !== this.inputs) this.setInputs(inputs, validUntilUs);
    const nearest = this.checkpoints.findLast(({ us }) => us <= playheadUs) ?? this.checkpoints[0];
    const { us } = this.progress;
    if (us > Math.min(playheadUs, validUntilUs) || nearest.us > us) this.restore(nearest);
    this.advance(playheadUs);
    const { closed, open } = copyProgress(this.progress);
    if (!open) return [];
    const latest = { ...open, tally: this.actual.peek(playheadUs) };
    this.compare(latest, playheadUs, 'peek');
    return [...closed, latest];
  }

  private setInputs(inputs: readonly Input[], validUntilUs: number): void {
    this.inputs = inputs;
    this.actions = actionsOf(inputs, this.setup.secondUs);
    this.checkpoints = this.checkpoints.filter(({ us }) => us <= validUntilUs);
    this.actual.sim.setInputs(inputs);
    for (const [id, { sim }] of this.muted) sim.setInputs(this.inputsWithout(id));
  }

  private inputsWithout(actionId: string): Input[] {
    const muted = this.actions.find(({ id }) => id === actionId)?.inputs ?? [];
    return this.inputs.filter((input) => !muted.includes(input));
  }

  private advance(untilUs: number): void {
    const { progress, tickUs } = this;
    for (;;) {
      const action = this.actions.at(progress.closed.length + Number(progress.open !== null));
      const nextUs = Math.min((Math.floor(progress.us / tickUs) + 1) * tickUs, action?.atUs ?? Infinity);
      if (nextUs > untilUs) break;
      if (action?.atUs === nextUs) this.beginPeriod(action);
      else this.sample(nextUs);
      progress.us = nextUs;
      this.checkpointIfDue();
    }
    this.actual.advance(untilUs);
    progress.us = Math.max(progress.us, untilUs);
  }

  private sample(nowUs: number, fault?: string): void {
    const recording = this.actual;
    recording.advance(nowUs);
    recording.sample(nowUs, fault);
    const { open, closed } = this.progress;
    if (!open) return;
    const action = this.actions[closed.length];
    if (isSpiking(action, nowUs)) open.result = this.withLoad(action, open.result, nowUs);
    this.compare({ ...open, tally: recording.counts.tally }, nowUs, 'sample');
  }

  /** The load is that of the charts, unless they leave out the clients of the spike. */
  private withLoad({ id, inputs, atUs }: UserAction, result: ActionResult, nowUs: number): ActionResult {
    const { model, roles } = this.setup;
    const other = this.muted.get(id);
    if (!other) return result;
    other.advance(nowUs);
    const charted = model.nodes.filter((_, index) => roles[index] === 'charted').map((node) => node.id);
    const isCharted = inputs.some(({ target }) => charted.includes(target));
    const clients = isCharted ? charted : inputs.map(({ target }) => target);
    const sent = sentSince(this.actual.sim, result, clients);
    const without = sentSince(other.sim, result, clients);
    return { ...result, load: { sent, without, spanUs: nowUs - atUs, isCharted } };
  }

  /** The other runs advance only while a row needs their evidence. Levels are compared only by samples. */
  private compare({ tally, comparisons }: Period, nowUs: number, how: 'sample' | 'peek'): void {
    const rows = rowsToCompare(tally, nowUs).filter(({ type }) => how === 'sample' || type !== 'level');
    if (rows.length === 0) return;
    const others = new Map<string, Tally>();
    for (const [id, recording] of this.muted) {
      recording.advance(nowUs);
      if (!recording.counts.isStopped) others.set(id, recording[how](nowUs));
    }
    for (const row of rows)
      comparisons.set(row.topic, compareRow(row, tally, others, comparisons.get(row.topic)));
  }

  private beginPeriod(action: UserAction): void {
    const { progress, setup, actual } = this;
    const beforeUs = action.atUs - 1;
    this.sample(beforeUs);
    if (progress.open) {
      const { comparisons, result } = progress.open;
      const [input] = this.actions[progress.closed.length].inputs;
      const outcome = findOutcome(actual.sim, input, result, beforeUs);
      const period = { tally: actual.counts.tally, comparisons, result: { ...result, outcome } };
      progress.closed = [...progress.closed, period];
    }
    const open = { comparisons: new Map(), result: beginResult(actual.sim) };
    const cutOffBefore = cutOffNodes(actual.sim);
    progress.open = open;
    actual.restartTally();
    this.dropLeastSuspect();
    for (const other of this.muted.values()) {
      other.advance(beforeUs);
      const { rows } = other.sample(beforeUs);
      // The run without the first action is the baseline, for longer.
      if (progress.closed.length === 1) actual.addToBaseline(rows);
      other.restartTally();
    }
    this.muted.set(action.id, new Recording(setup, actual.state, this.inputsWithout(action.id)));
    this.sample(action.atUs, action.id);
    open.result.cutOff = cutOffNodes(actual.sim).filter((index) => !cutOffBefore.includes(index));
  }

  /** Makes room for a new action. The oldest one goes, but faults that are still open stay longest. */
  private dropLeastSuspect(): void {
    if (this.muted.size < MAX_MUTED) return;
    const faults = this.actual.sim.world.clips.filter(({ action }) => isFaultName(action));
    const candidates = this.actions.filter(({ id }) => this.muted.has(id));
    const isOver = ({ inputs }: UserAction): boolean =>
      !inputs.some((input) => faults.some(({ id }) => id === input.id));
    this.muted.delete((candidates.find(isOver) ?? candidates[0]).id);
  }

  private checkpointIfDue(): void {
    const { checkpoints, progress } = this;
    const { state } = this.actual;
    const position = checkpoints.findLastIndex(({ us }) => us <= progress.us);
    const eventsOf = (checkpoint?: Checkpoint): number => checkpoint?.actual.world.events ?? 0;
    const span = Math.max(state.world.events, eventsOf(checkpoints.at(-1))) - eventsOf(checkpoints[0]);
    // The requests in flight are slow to copy.
    const spacing =
      CHECKPOINTS.minEvents + span / CHECKPOINTS.count + 50 * state.counts.requests.byNumber.size;
    if (state.world.events - eventsOf(checkpoints[position]) < spacing) return;
    let bytes = 0;
    const save = ({ state: { world, counts } }: Recording): SavedRecording => {
      const copy = takeCheckpoint(world);
      bytes += copy.bytes;
      return { world: copy.world, counts: copyPlain(counts) };
    };
    const actual = save(this.actual);
    const muted = new Map([...this.muted].map(([id, recording]) => [id, save(recording)]));
    checkpoints.splice(position + 1, 0, { ...copyProgress(progress), actual, muted });
    if (checkpoints.length > Math.min(CHECKPOINTS.count, Math.max(2, CHECKPOINTS.bytes / bytes)))
      this.checkpoints = checkpoints.filter((_, i) => i % 2 === 0 || i === position + 1);
  }

  private restore({ actual, muted, ...progress }: Checkpoint): void {
    const { setup } = this;
    this.progress = copyProgress(progress);
    this.actual = new Recording(setup, actual, this.inputs);
    this.muted = new Map(
      [...muted].map(([id, saved]) => [id, new Recording(setup, saved, this.inputsWithout(id))]),
    );
  }
}
