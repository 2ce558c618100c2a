/** Reads and writes the file of a challenge. */
import * as v from 'valibot';
import { defined } from '../../builder/kinds';
import { groupOf } from '../../scenario/cards/cards';
import { partById } from '../../scenario/cards/palette';
import type { Checked } from '../../patterns/reading/checked';
import { describeIssue, NOWHERE, outlawProblem } from '../../scenario/formats/checking';
import { notOpened, readJsonFile } from '../../scenario/formats/file';
import { digitsOf } from '../../scenario/formats/revision';
import { LIMITS } from '../../scenario/formats/scenarios/schema';
import { parseInput } from '../../scenario/text/read-input';
import { allNodes, nodesOf, sketchOf, withGiven } from './design';
import { canonical } from './fairness';
import { migrateChallenge } from './migration';
import { challengeForm } from './schema';
import { CHALLENGE_VERSION, type Challenge, type Sketch } from './types';

/** A path, and the end of a sentence. */
type Mistake = readonly [path: readonly (string | number)[], says: string];

function* sketchMistakes(field: string, sketch: Sketch): Generator<Mistake> {
  const size = Object.values(sketch).reduce(
    (sum, { nodes, count = 1, spare = 0 }) => sum + (nodes?.length ?? count + spare),
    0,
  );
  if (size > LIMITS.nodes) yield [[field], `has ${size} nodes, and at most ${LIMITS.nodes} are possible`];
  for (const [name, piece] of Object.entries(sketch)) {
    const nodes = nodesOf(name, piece);
    if (nodes.length === 0) yield [[field, name], 'needs a part, such as "part": "service"'];
    if (nodes.some((node) => groupOf(node) !== name))
      yield [[field, name], `must hold only the node or group called ${name}`];
  }
}

function* targetMistakes({ targets, given, trials, untilSec }: Challenge): Generator<Mistake> {
  const clients = allNodes(given)
    .filter(({ kind }) => kind === 'traffic-source')
    .map(groupOf);
  if (clients.length === 0) yield [['given'], 'needs clients, such as "users": { "part": "clients" }'];
  for (const [i, { of, at, metric, over, trial = 0, between, atLeast, atMost }] of targets.entries()) {
    const path = ['targets', i];
    if (atLeast === undefined && atMost === undefined) yield [path, 'needs atLeast or atMost'];
    if ((atLeast ?? 0) > (atMost ?? Infinity)) yield [[...path, 'atLeast'], 'must not be above atMost'];
    if (of === 'count' && (!metric || at)) yield [path, 'is a count, so it needs a metric, and has no at'];
    if (of === 'twice' && (!metric || !over || at)) yield [path, 'needs a metric and over, and has no at'];
    if (of !== 'count' && of !== 'twice' && (metric ?? over))
      yield [path, 'can have metric and over only with "of": "count" or "twice"'];
    if (of === 'stale' && at) yield [path, 'counts the stale reads of all clients: leave out at'];
    if (at && !clients.includes(at))
      yield [[...path, 'at'], `must name given clients: ${clients.join(', ')}`];
    if (trial >= trials.length) yield [[...path, 'trial'], `must be from 0 to ${trials.length - 1}`];
    if (between && (between[0] >= between[1] || between[1] > untilSec))
      yield [[...path, 'between'], `must be an earlier and a later time, up to ${untilSec} s`];
  }
}

function* mistakesOf(challenge: Challenge): Generator<Mistake> {
  const { trials, zones, untilSec, given, reference } = challenge;
  for (const field of ['trials', 'targets', 'zones'] as const)
    if (challenge[field]?.length === 0) yield [[field], 'must not be empty'];
  yield* sketchMistakes('given', given);
  if (reference) yield* sketchMistakes('reference', withGiven(challenge, reference));
  yield* targetMistakes(challenge);
  for (const [i, { inputs }] of trials.entries()) {
    for (const [k, text] of inputs.entries()) {
      const [path, read] = [['trials', i, 'inputs', k], parseInput(text, 'i')];
      if (!read.ok) yield [path, `cannot be read. ${read.problem.replace(/\.$/, '')}`];
      else if (read.value.atUs >= untilSec * 1e6)
        yield [path, `must begin before the run ends at ${untilSec} s`];
      for (const [, word] of text.matchAll(/@([\w-]*)/g)) {
        if (word === 'zone' && !zones) yield [path, 'names @zone, so the challenge needs zones'];
        if (word === 'clients' || word === 'job')
          yield [path, 'must call given clients by their name, without @'];
        if (!['each', 'half', 'zone'].includes(word) && !partById(word))
          yield [path, `names @${word}: use @each, @half, @zone, or a part such as @cache`];
      }
    }
  }
}

export const digitsOfChallenge = (challenge: Challenge): string =>
  digitsOf(canonical({ ...challenge, reference: undefined, formerMark: undefined }));

export function checkChallenge(content: unknown, whereabouts = NOWHERE): Checked<Challenge> {
  const refused = (problem: string): Checked<never> => ({ ok: false, problem });
  if (v.is(v.object({ nodes: v.array(v.unknown()) }), content))
    return refused('it is a scenario, and no challenge.');
  const read = v.safeParse(challengeForm, content, { abortEarly: true });
  if (!read.success) return refused(describeIssue(read.issues[0], 'challenge', whereabouts));
  const { designs, version, ...fields } = read.output;
  delete fields.faultline;
  const whole = designs?.find(({ is }) => is === 'reference')?.scenario.nodes;
  const stored = defined({ ...fields, reference: fields.reference ?? (whole && sketchOf(whole)) });
  const value = migrateChallenge(stored, version);
  if (digitsOfChallenge(value) !== digitsOfChallenge(stored)) value.formerMark = digitsOfChallenge(stored);
  for (const [path, says] of mistakesOf(value))
    return refused(`${path.join('.')} of the challenge ${says}${whereabouts(path)}.`);
  const outlaw = outlawProblem(content, 'challenge', whereabouts);
  return outlaw === null ? { ok: true, value } : refused(outlaw);
}

/** Reads a file, however it was saved. */
export function readChallenge(name: string, bytes: Uint8Array): Checked<Challenge> {
  const json = readJsonFile(name, bytes);
  if (!json.ok) return json;
  const read = checkChallenge(json.value.content, json.value.whereabouts);
  return read.ok ? read : notOpened(name, read.problem);
}

export const writeChallenge = ({ formerMark: _, ...challenge }: Challenge): object => ({
  faultline: 'challenge',
  version: CHALLENGE_VERSION,
  ...challenge,
});
