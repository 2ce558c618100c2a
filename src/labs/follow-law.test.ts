/** In every lab that can send a request, under random faults: its hops equal the trace, and its parts its latency. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { LostMessage, Message, Status } from '../kernel/network/message';
import { formatSentRequest, SEND_REQUEST } from '../kernel/shared/sent-request';
import { entryInRing, replayTimeRange } from '../run/history/past';
import type { Session } from '../run/session';
import { followRequest } from '../run/why/follow';
import type { Lab } from '../scenario/lab/types';
import { openLab, testedLabs } from './testing/open-lab';
import { sessionOf } from './testing/runs';
import { isLong } from '../kernel/testing/effort';

const SENT_US = 2_000_001;
const RUNS = isLong ? 25 : 5;

function clientsOf({ model }: Session) {
  return model.nodes.flatMap(({ id, kind, params, present }) => {
    const action = kind.actions?.[SEND_REQUEST];
    const isOffered = present && action && (action.offered?.(params) ?? true);
    return isOffered ? { id, choices: action.choices?.(params, model) } : [];
  });
}

/** A request, and faults from before it is sent until it is under way. Only its client is up when it sends. */
function plays(session: Session) {
  const { nodes, links } = session.model;
  const any = <T>(items: readonly T[] = []) => fc.constantFrom(undefined, ...items);
  const play = fc.constantFrom(...clientsOf(session)).chain(({ id, choices }) => {
    const others = nodes.flatMap((node) => (node.present && node.id !== id ? node.id : []));
    const fault = fc.oneof(
      fc.tuple(fc.constantFrom('crash', 'kill', 'pause', 'slow', 'isolate'), fc.constantFrom(...others)),
      fc.tuple(
        fc.constantFrom('cut', 'latency', 'loss', 'duplicate', 'reorder'),
        fc.constantFrom(...links.map(({ from, to }) => `${from}->${to}`)),
      ),
    );
    const timed = fc
      .tuple(fc.integer({ min: 1_700, max: 2_150 }), fc.integer({ min: 50, max: 3_000 }), fault)
      .map(([ms, lastsMs, words]) => `${ms}ms..${ms + lastsMs}ms ${words.join(' ')}`);
    const request = fc.record({
      operation: any(choices?.operations),
      server: any(choices?.servers.filter((server) => others.includes(server))),
    });
    return fc.record({
      id: fc.constant(id),
      request,
      faults: fc.array(timed, { minLength: 1, maxLength: 4 }),
    });
  });
  return fc.sample(fc.noBias(play), { seed: 79, numRuns: RUNS });
}

/** Runs on, and returns the end of the request as its client reports it to the metrics. */
function measure(session: Session, untilUs: number) {
  const ends: { latencyUs: number; status: Status }[] = [];
  session.sim.onRequest = (_node, sinceUs, status) => {
    if (status && sinceUs === SENT_US) ends.push({ latencyUs: session.sim.world.nowUs - sinceUs, status });
  };
  session.advance(untilUs);
  return ends.at(0);
}

function tracedMessages(session: Session, request: number | undefined) {
  const found: string[] = [];
  replayTimeRange(session, SENT_US, session.playheadUs, Infinity, (recorder, at) => {
    const { kind, subject, atUs } = entryInRing(recorder, at);
    if (kind !== 'deliver' && kind !== 'drop') return;
    const message = kind === 'drop' ? (subject as LostMessage).message : (subject as Message);
    if (message.request === request && message.role !== 'note')
      found.push([message.from, message.to, message.sentAtUs, atUs].join());
  });
  return found.sort();
}

function checkPlay(lab: Lab, inputs: string[]) {
  const session = sessionOf(lab, { inputs });
  session.advance(SENT_US - 1);
  session.saveCheckpoint();
  const immediate = measure(session, SENT_US);
  const replay = followRequest(session, { of: { sentAtUs: SENT_US } });
  const context = inputs.join('; ');
  if (!replay?.result) throw new Error(`No request was followed: ${context}`);
  const { request, legs, captions, result } = replay;
  const endUs = result.parts.at(-1)?.toUs ?? SENT_US;
  const measured = immediate ?? measure(session, endUs);

  expect([SENT_US, ...result.parts.map(({ toUs }) => toUs)], context).toEqual([
    ...result.parts.map(({ fromUs }) => fromUs),
    endUs,
  ]);
  expect(request?.fate === 'open' ? undefined : endUs - SENT_US, context).toBe(measured?.latencyUs);
  expect(captions[result.caption].says.includes(' succeeds after'), context).toBe(
    measured?.status === 'completed',
  );
  expect(captions[result.caption].says.includes(' is stuck '), context).toBe(!measured);

  const hops = legs.flatMap(({ from, to, fromUs, toUs }) =>
    toUs <= endUs ? [from, to, fromUs, toUs].join() : [],
  );
  expect(hops.sort(), context).toEqual(tracedMessages(session, request?.number));
  for (const part of result.parts.filter(({ kind }) => kind === 'network')) {
    const isInFlight = legs.some(
      ({ to, fromUs, toUs }) => to === part.node && fromUs <= part.fromUs && toUs >= part.toUs,
    );
    expect(isInFlight || !measured, `${context}: ${JSON.stringify(part)}`).toBe(true);
  }
  // Each call is told when it is sent, except in a wide fan-out or in endless retries.
  const departures = legs.filter(({ fromUs }) => fromUs < endUs);
  const isShort =
    result.caption < 40 &&
    departures.every((leg) => departures.filter(({ fromUs }) => fromUs === leg.fromUs).length <= 3);
  const untold = departures.filter(({ fromUs }) => captions.every(({ atUs }) => atUs !== fromUs));
  expect(isShort ? untold : [], context).toEqual([]);
  const events = captions.map(({ event = 0 }) => event);
  expect(events, context).toEqual(events.toSorted((a, b) => a - b));
  expect(captions.map(({ says }) => says).join(' '), context).not.toMatch(/undefined|NaN|\{\}|Infinity/);
}

const labs = await Promise.all(testedLabs.map(({ id }) => openLab(id)));

describe('a sent request under random faults', () => {
  it.each(labs.filter(({ lab }) => clientsOf(sessionOf(lab)).length > 0))(
    'is followed truly in $id',
    async ({ lab }) => {
      for (const { id, request, faults } of await plays(sessionOf(lab)))
        checkPlay(lab, [
          ...faults,
          // Only an earlier payment can be repeated.
          ...(request.operation === 'repeat' ? [`1s do ${id} ${SEND_REQUEST}`] : []),
          `${SENT_US}us do ${id} ${SEND_REQUEST} ${formatSentRequest(request)}`,
        ]);
    },
  );
});
