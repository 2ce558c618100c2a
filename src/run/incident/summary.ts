/** What the rest of the page takes from the log: a paragraph for captions, the effect to plot, and a request to show. */
import { isFaultName } from '../../kernel/shared/input';
import type { Effect } from '../metrics/effect';
import type { Signals } from '../metrics/signals';
import type { Narration } from '../narration/narration';
import { joinSentences, MAX_LENGTH, say, textOf, type NarrationPart } from '../shared/narration-parts';
import type { IncidentLine, IncidentLog } from './log';
import { ofType, type Incident } from './write/findings';
import { leadershipFacts } from './write/present';

const TONES_WORST_FIRST = ['bad', 'warn', 'good'] as const;
/** A line goes on if it has grown within this many real seconds. */
const ONGOING_SEC = 2;

/** The latest action with as many of its lines as fit, and the present if that is worse. */
function paragraphOf({ blocks, now }: IncidentLog): NarrationPart[] {
  const { title, lines } = blocks[blocks.length - 1];
  const [first = [], ...later] = lines.map(({ lead, rest }) => say`${lead}${rest}.`);
  const trouble = now.find(({ tone }) => tone !== 'calm');
  const optional = [
    ...(trouble && lines.at(0)?.tone !== 'bad' ? [say`Now ${trouble.parts}.`] : []),
    ...later,
  ];
  return optional.reduce(
    (text, sentence) => {
      const longer = joinSentences([text, sentence]);
      return textOf(longer).length <= MAX_LENGTH ? longer : text;
    },
    joinSentences([say`${title}.`, first].filter(({ length }) => length > 0)),
  );
}

function effectOf(
  { recorder }: Incident,
  { key, measure }: IncidentLine,
  signals: Signals,
): Effect | undefined {
  const sinceUs = recorder.actions[0].atUs;
  if (key === 'load') return { kind: 'signal', signal: 'throughput', sinceUs };
  if (!measure) return undefined;
  const { of, names } = measure;
  if (of === 'slow')
    return { kind: 'signal', signal: signals.throughput > 0 ? 'p99Ms' : 'inFlight', sinceUs };
  const { model, roles, meters } = recorder.setup;
  if (of === 'failed' || of === 'degraded') {
    const { group } = model.nodes[model.nodeIndex.get(names[0]) ?? 0];
    const isCharted = roles[model.nodeIndex.get(names[0]) ?? 0] === 'charted';
    return {
      kind: 'requests',
      outcome: of,
      sinceUs,
      ...(!isCharted && { from: { clients: names, names: [group] } }),
    };
  }
  const meter = meters.find(({ topic }) => topic === key);
  if (!meter) return undefined;
  const isGauge = meter.metrics.some((metric) => metric.isGauge);
  return { kind: 'harm', metrics: names, one: meter.harm.one, many: meter.harm.many, isGauge, sinceUs };
}

/** Lost data comes first, then failed requests, then other harm, and last what only changes latency or load. */
function weightOf({ tone, measure }: IncidentLine): number {
  if (!measure) return 4;
  if (tone === 'bad') return measure.of === 'failed' ? 1 : 0;
  return measure.of === 'slow' ? 3 : 2;
}

export function summarise(incident: Incident, log: IncidentLog, signals: Signals): Narration {
  const { session, recorder, findings } = incident;
  const latest = log.blocks[log.blocks.length - 1];
  const newestFirst = log.blocks.toReversed().flatMap(({ lines }) => lines);
  const isOngoing = ({ measure }: IncidentLine): boolean =>
    measure !== undefined && session.playheadUs - measure.toUs < ONGOING_SEC * recorder.setup.secondUs;
  const isCurrent = (line: IncidentLine): boolean => isOngoing(line) || latest.lines.includes(line);
  const ranked = newestFirst.toSorted(
    (a, b) => Number(isCurrent(b)) - Number(isCurrent(a)) || weightOf(a) - weightOf(b),
  );
  const hasFault = session.sim.world.clips.some(({ action }) => isFaultName(action));
  const isFailing =
    signals.errors > 0 && newestFirst.some((line) => line.measure?.of === 'failed' && isOngoing(line));
  const tones = [...log.now, ...latest.lines].map(({ tone }) => tone);
  return {
    parts: paragraphOf(log),
    log,
    rule: latest.lines.some(({ event }) => event !== undefined) ? 'invariant' : 'incident',
    tone: TONES_WORST_FIRST.find((tone) => tones.includes(tone)) ?? 'calm',
    example: ranked.find((line) => line.request !== undefined && isOngoing(line))?.request,
    effect: ranked.flatMap((line) => effectOf(incident, line, signals) ?? []).at(0),
    ...(isFailing && { failing: hasFault ? 'duringFault' : 'afterFault' }),
    tellsLeader:
      leadershipFacts(incident).length > 0 ||
      ofType(findings, 'reaction').some(({ row }) => row.sort === 'election'),
    aboutInput: latest.inputs[0],
  };
}
