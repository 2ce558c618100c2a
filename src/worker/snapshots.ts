/**
 * Adds summaries, marks and narration to some of a run's frames, its snapshots. A snapshot carries only what has changed,
 * so this class tracks what it has sent.
 */
import type { Frame } from '../protocol/messages';
import { viewOfSummary, type SummaryView } from '../run/cards/summaries';
import { clipsOf, type Branch } from '../run/shared/log';
import { headlineSpan } from '../run/metrics/signals';
import type { Session } from '../run/session';
import { gridAt, type ChartContext } from '../scenario/lab/signals';
import type { Narrator } from './narrator';
import { MODULES } from './parts';

/**
 * A change of state gets a snapshot at once, within the limit of a token bucket. The bucket holds enough for an
 * election, and keeps constant changes to this many snapshots per usual interval.
 */
const MAX_TOKENS = 8;
const TOKENS_PER_INTERVAL = 2;
/** If the narration code has not loaded, it is requested again after this many real milliseconds. */
const NARRATION_RETRY_MS = 5_000;

type SnapshotFields = Pick<
  Frame,
  | 'isSnapshot'
  | 'hasStateChange'
  | 'window'
  | 'summaries'
  | 'marks'
  | 'marksFrom'
  | 'clips'
  | 'log'
  | 'refusals'
  | 'narration'
>;

export class SnapshotWriter {
  private readonly session: Session;
  private readonly onNarrationLoaded: () => void;
  private last = { atMs: -Infinity, events: 0, tokens: MAX_TOKENS };
  private window: Frame['window'] = { fromUs: 0, toUs: 1 };
  private readonly sentSummaries = new Map<string, string>();
  private sentMarks = { branch: '', count: 0 };
  private sentInputs: Branch['inputs'] | null = null;
  /** Null until the user's first action, after which the narration code is loaded. */
  narrator: Narrator | null = null;
  private narrationRequestedAtMs = -Infinity;

  constructor(session: Session, onNarrationLoaded: () => void) {
    this.session = session;
    this.onNarrationLoaded = onNarrationLoaded;
  }

  /** Makes the next frame a snapshot. */
  expire(): void {
    this.last.atMs = -Infinity;
  }

  /** The existing marks may be out of date, so all marks are sent again. */
  resendMarks(): void {
    this.sentMarks = { branch: '', count: 0 };
    this.expire();
  }

  /** The fields of the next frame. They are empty unless a snapshot is due. */
  next(nowMs: number, everyMs: number, charts: ChartContext): SnapshotFields {
    const { session, last } = this;
    const ageMs = nowMs - last.atMs;
    const hasNewInputs = this.sentInputs !== session.branch.inputs;
    const isDue = ageMs >= everyMs || hasNewInputs;
    const hasStateChange = this.hasStateChanged();
    // The interval can be zero or infinite.
    const refill = ageMs >= MAX_TOKENS * everyMs ? MAX_TOKENS : (TOKENS_PER_INTERVAL * ageMs) / everyMs;
    const tokens = Math.min(MAX_TOKENS, last.tokens + refill);
    if (!isDue && !(hasStateChange && tokens >= 1)) {
      const history = { marks: [], marksFrom: this.sentMarks.count, clips: null, log: null };
      return {
        isSnapshot: false,
        hasStateChange,
        window: this.window,
        summaries: [],
        ...history,
        refusals: [],
      };
    }
    this.last = { atMs: nowMs, events: session.sim.world.events, tokens: Math.max(0, tokens - 1) };
    this.window = headlineSpan(session, gridAt(charts.step, session.playheadUs));
    // To narrate an action takes replays, so a playing run shows the action first, and narrates it in the next frame.
    const narratesLater = hasNewInputs && this.sentInputs !== null && everyMs > 0;
    if (narratesLater) this.expire();
    const narration = narratesLater ? undefined : this.narration(nowMs, charts);
    return {
      isSnapshot: true,
      hasStateChange,
      window: this.window,
      summaries: this.changedSummaries(),
      ...this.newHistory(),
      refusals: session.refusals.take().map(({ sentence }) => sentence),
      ...(narration !== undefined && { narration }),
    };
  }

  /** After a rewind the session also has the marks of the future, so they are compared by their events. */
  private hasStateChanged(): boolean {
    const { marks, sim } = this.session;
    const latest = marks.findLast((mark) => mark.event <= sim.world.events && mark.kind !== 'note');
    return latest !== undefined && latest.event > this.last.events;
  }

  private newHistory(): Pick<Frame, 'marks' | 'marksFrom' | 'clips' | 'log'> {
    const { log, branch, marks: all } = this.session;
    const { sentMarks: sent } = this;
    const marksFrom = sent.branch === log.current && sent.count <= all.length ? sent.count : 0;
    const marks = all.slice(marksFrom);
    // At the head of a branch the log is a new object in every frame, but only the time of the head differs.
    const logChanged = this.sentInputs !== branch.inputs;
    this.sentMarks = { branch: log.current, count: all.length };
    this.sentInputs = branch.inputs;
    // A node may have restarted another node, which ends the faults on it.
    const clipsChanged = logChanged || marks.some(({ kind }) => kind === 'life');
    return {
      marks,
      marksFrom,
      clips: clipsChanged ? clipsOf(branch.inputs, all) : null,
      log: logChanged ? log : null,
    };
  }

  private changedSummaries(): SummaryView[] {
    const { sim, playheadUs } = this.session;
    const changed: SummaryView[] = [];
    for (const node of sim.world.nodes) {
      const summary = viewOfSummary(sim, node, playheadUs, this.window);
      const text = JSON.stringify(summary);
      if (this.sentSummaries.get(node.id) === text) continue;
      this.sentSummaries.set(node.id, text);
      changed.push(summary);
    }
    return changed;
  }

  /** The narration of the latest action; undefined when unchanged. The run does not wait for its code to load. */
  private narration(nowMs: number, charts: ChartContext): Frame['narration'] {
    const { session } = this;
    if (this.narrator) return this.narrator.update(session, charts);
    const hasAction = session.branch.inputs.some(({ atUs }) => atUs <= session.playheadUs + 1);
    if (!hasAction || nowMs - this.narrationRequestedAtMs < NARRATION_RETRY_MS) return undefined;
    const load = MODULES.narrator.load();
    if (load === null) {
      this.narrator = new MODULES.narrator.code.Narrator();
      return this.narrator.update(session, charts);
    }
    this.narrationRequestedAtMs = nowMs;
    void load.then(
      () => {
        this.narrationRequestedAtMs = -Infinity;
        this.onNarrationLoaded();
      },
      () => undefined,
    );
    return undefined;
  }
}
