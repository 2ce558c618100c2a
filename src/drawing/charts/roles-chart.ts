/** Builds the lesson chart of a leader-based protocol: each server's role over time, and the time without a leader. */
import type { RunDescription } from '../../protocol/messages';
import { splitByQuorum, type ClusterHistory, type QuorumLoss } from '../../run/shared/quorum';
import type { Ink } from '../pens/colours';
import { epochInk } from '../pens/epochs';
import { epochOf, familyOf, roleStyleOf } from './roles';
import { lanesOf, spansIn, type Lane, type Span } from './role-spans';
import { formatTime, type Range } from './time-axis';
import type { Chart, Frame, Point, Series, Trend } from './chart';

export interface RolesInput extends ClusterHistory {
  nodes: RunDescription['nodes'];
  frame: Frame;
  sinceUs: number;
}

/** The height of a bar, as a share of its row. */
const BAR_HEIGHT: Readonly<Record<string, number>> = {
  leader: 0.84,
  down: 0.84,
  candidate: 0.6,
  preCandidate: 0.3,
};
const DEFAULT_BAR_HEIGHT = 0.1;

function serverLanes({ nodes, marks }: RolesInput): Lane[] {
  const hasJoined = (id: string): boolean => marks.some(({ node }) => node === id);
  const servers = nodes.filter(({ id, isSource, present }) => !isSource && (present || hasJoined(id)));
  const knownStates = servers.map(({ id, mode }) => ({ id, first: mode, mode: '' }));
  return lanesOf(
    servers.map(({ id }) => id),
    marks,
    knownStates,
  )
    .filter(({ machine }) => machine === '')
    .map((lane) => ({ ...lane, words: nodes.find(({ id }) => id === lane.node)?.cluster }));
}

type Bar = Span & { loss?: QuorumLoss | null };

function isLeading(lane: Lane, span: Span): boolean {
  return !span.paused && roleStyleOf(span, familyOf(lane)) === 'leader';
}

/** Splits the span of a leader where it loses or regains its quorum. */
function barsOf(lane: Lane, span: Span, history: ClusterHistory): Bar[] {
  if (!isLeading(lane, span)) return [span];
  return splitByQuorum(history, lane.node, span).map((part) => ({ ...span, ...part }));
}

/** The periods of a range in which each running leader can reach a quorum, in order of their start. */
function leadingSpans(lanes: readonly Lane[], history: ClusterHistory, { fromUs, toUs }: Range): Bar[] {
  return lanes
    .flatMap((lane) =>
      spansIn(lane, fromUs, toUs, toUs)
        .flatMap((span) => barsOf(lane, span, history))
        .filter((bar) => isLeading(lane, bar) && !bar.loss),
    )
    .sort((a, b) => a.fromUs - b.fromUs);
}

/** The periods of a range in which no running leader can reach a quorum. */
function leaderlessPeriods(lanes: readonly Lane[], history: ClusterHistory, range: Range): Range[] {
  const { fromUs, toUs } = range;
  const gaps: Range[] = [];
  let us = fromUs;
  for (const span of [...leadingSpans(lanes, history, range), { fromUs: toUs, toUs }]) {
    if (span.fromUs > us) gaps.push({ fromUs: us, toUs: span.fromUs });
    us = Math.max(us, span.toUs);
  }
  return gaps;
}

function boxPoints({ fromUs, toUs }: Range, base: number, value: number): Point[] {
  return [
    { us: fromUs, base, value },
    { us: toUs, base, value },
    { us: toUs, value: NaN },
  ];
}

function barOf(lane: Lane, span: Bar): { ink: Ink; isHatched: boolean; thick: number; text: string } {
  const family = familyOf(lane);
  const [roleStyle, epoch] = [roleStyleOf(span, family), epochOf(span, family)];
  const outage = span.down ? 'down' : span.paused ? 'paused' : span.loss;
  if (outage) return { ink: 'ink3', isHatched: true, thick: BAR_HEIGHT.down ?? 0, text: outage };
  const leaderLabel = `${lane.words?.leader ?? 'leader'}${epoch === null ? '' : `, ${family?.epoch ?? ''} ${epoch}`}`;
  const stateLabel = lane.words?.roles[span.mode]?.says.split(':')[0] ?? span.mode;
  return {
    ink: epochInk(epoch ?? 0),
    isHatched: false,
    thick: BAR_HEIGHT[roleStyle] ?? DEFAULT_BAR_HEIGHT,
    text: roleStyle === 'leader' ? leaderLabel : roleStyle === 'candidate' ? stateLabel : '',
  };
}

/** Bars in a row with the same text share one label. A server that loses one election after another has many short ones. */
function barLabels(lane: Lane, bars: readonly Bar[], value: number): NonNullable<Chart['notes']> {
  const runs: (Range & { text: string; ink: Ink })[] = [];
  for (const bar of bars) {
    const { text, isHatched } = barOf(lane, bar);
    const last = runs.at(-1);
    if (last?.text === text && last.toUs === bar.fromUs) last.toUs = bar.toUs;
    else runs.push({ text, ink: isHatched ? 'ink' : 'panel', fromUs: bar.fromUs, toUs: bar.toUs });
  }
  return runs.flatMap(({ text, ink, fromUs, toUs }) =>
    text === '' ? [] : { text, value, ink, us: (fromUs + toUs) / 2, withinUs: toUs - fromUs },
  );
}

/** The number of running leaders that can reach a quorum, from just before the fault. */
function leaderTrend(lanes: readonly Lane[], input: RolesInput, leader: string): Trend {
  const { cause, playheadUs } = input.frame;
  const fromUs = Math.max(0, (cause?.atUs ?? playheadUs) - 1);
  const spans = leadingSpans(lanes, input, { fromUs, toUs: playheadUs });
  const countAt = (us: number): number => spans.filter((span) => span.fromUs <= us && us < span.toUs).length;
  const changes = spans
    .flatMap((span) => [span.fromUs, span.toUs])
    .filter((us) => us > fromUs && us < playheadUs);
  return {
    name: `${leader.charAt(0).toUpperCase()}${leader.slice(1)}s with a quorum`,
    // A change at the fault itself comes after it.
    points: [fromUs, ...changes.sort((a, b) => a - b)].map((us) => ({ us: us + 1, value: countAt(us) })),
    now: countAt(playheadUs - 1),
    format: String,
  };
}

export function rolesChart(input: RolesInput): Chart {
  const { frame, sinceUs } = input;
  const { range, playheadUs } = frame;
  const lanes = serverLanes(input);
  const gaps = leaderlessPeriods(lanes, input, {
    fromUs: range.fromUs,
    toUs: Math.min(range.toUs, playheadUs),
  });
  const series = new Map<string, Series & { points: Point[] }>();
  series.set('', {
    id: 'no leader',
    ink: 'bad',
    fill: 'tint',
    points: gaps.flatMap((gap) => boxPoints(gap, 0, lanes.length)),
  });
  const notes = lanes.flatMap((lane, i): NonNullable<Chart['notes']> => {
    const value = lanes.length - i - 0.5;
    const bars = spansIn(lane, range.fromUs, range.toUs, playheadUs).flatMap((span) =>
      barsOf(lane, span, input),
    );
    for (const span of bars) {
      const { ink, isHatched, thick } = barOf(lane, span);
      const id = `${ink} ${isHatched}`;
      const one = series.get(id) ?? { id, ink, fill: isHatched ? 'hatch' : 'solid', points: [] };
      one.points.push(...boxPoints(span, value - thick / 2, value + thick / 2));
      series.set(id, one);
    }
    return [{ text: lane.node, value, ink: 'ink2' }, ...barLabels(lane, bars, value)];
  });
  const leaderlessUs = leaderlessPeriods(lanes, input, { fromUs: sinceUs, toUs: playheadUs }).reduce(
    (sum, gap) => sum + gap.toUs - gap.fromUs,
    0,
  );
  const { leader = 'leader', epoch = 'term' } = lanes[0]?.words ?? {};
  const number = `${Number((leaderlessUs / 1e6).toFixed(leaderlessUs < 1e5 ? 2 : 1))} s`;
  const edges = gaps.flatMap(({ fromUs, toUs }) => [
    { us: fromUs, value: 0 },
    { us: toUs, value: 1 },
  ]);
  return {
    id: 'lesson',
    title: `${leader.charAt(0).toUpperCase()}${leader.slice(1)} and ${epoch}`,
    subtitle: `of each server, counted from ${sinceUs > 0 ? formatTime(sinceUs) : 'the start'}`,
    help: `A thick bar is a ${leader}, a thinner one takes part in an election, and a line is a follower. Each ${epoch} has a colour. A server that cannot reach a quorum may still hold the role, but that counts as time without a ${leader}.`,
    isLesson: true,
    readings: [
      {
        id: 'leaderless',
        number,
        words: `without a ${leader}`,
        ink: leaderlessUs > 0 && sinceUs > 0 ? 'bad' : 'ink',
        value: lanes.length,
      },
    ],
    series: [...series.values()],
    top: Math.max(1, lanes.length),
    formatTop: () => '',
    notes,
    trends: [leaderTrend(lanes, input, leader)],
    table: { unit: '', columns: [{ title: `without a ${leader}`, points: edges }] },
  };
}
