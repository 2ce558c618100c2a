/** The link to the end of a run. For a lab it is made of the summary alone, so that a stored one will do. */
import { deflateRawSync } from 'node:zlib';
import * as base64url from 'jose/base64url';
import * as v from 'valibot';
import { buildModel } from '../scenario/model/build';
import { paramValue } from '../scenario/formats/checking';
import { checkMoment, MOMENT_LIMITS, type Moment } from '../scenario/formats/links/moment';
import { writeMoment } from '../scenario/formats/links/write-moment';
import { addressOf, shortMoment } from '../scenario/formats/links/moment-link';
import { PACKED_CHARS, UNPACKED_BYTES } from '../scenario/formats/pack';
import { OWN_NAME, readSystem } from './arguments';
import { labCalled } from './at-hand';
import type { Host } from './host';
import { momentAtEnd } from './moment';
import { readBase } from './options';
import { readInputs } from './plan';
import type { Subject } from './subject';
import { UsageError } from './usage-error';

const SUMMARY = v.object({
  lab: v.string(),
  seed: v.number(),
  untilUs: v.number(),
  knobs: v.record(v.string(), paramValue),
  inputs: v.array(v.string()),
  events: v.number(),
  traceHash: v.string(),
});

/** A result holds no scenario: it is what the command line prints. */
const subjects = new WeakMap<object, Subject>();

/** Notes what a result was made with. */
export function madeWith<T extends object>(subject: Subject, result: T): T {
  subjects.set(result, subject);
  return result;
}

function refuse(reason: string): never {
  throw new UsageError(`This run cannot be a link: ${reason}`);
}

export function linkToEnd(
  host: Host,
  summary: unknown,
  { base, scenario }: { base?: string; scenario?: unknown },
): string {
  const page = readBase(base);
  if (!v.is(SUMMARY, summary)) throw new UsageError('linkTo needs the result of run, or one run of a sweep.');
  const known = scenario === undefined ? subjects.get(summary) : readSystem('linkTo', scenario);
  const moment = momentOf(host, summary, known);
  const checked = checkMoment(writeMoment(moment));
  if (!checked.ok) refuse(checked.problem);
  const bytes = Buffer.from(shortMoment(moment));
  const packed = base64url.encode(deflateRawSync(bytes));
  if (bytes.length > UNPACKED_BYTES || packed.length > PACKED_CHARS)
    refuse(`its ${moment.scenario ? 'scenario and ' : ''}inputs are longer than the page reads.`);
  return addressOf(page, moment.lab, packed);
}

function momentOf(host: Host, summary: v.InferOutput<typeof SUMMARY>, known?: Subject): Moment {
  const { lab, knobs, untilUs } = summary;
  if (lab === OWN_NAME && !known) refuse('a stored result holds no scenario, so give the option scenario.');
  if (untilUs > MOMENT_LIMITS.us) refuse('it lasts over a day.');
  const found = known ?? labCalled(lab);
  // The page would refuse knobs that do not fit.
  buildModel(host.catalogue, found.scenario, knobs);
  return momentAtEnd(found, readInputs(host, found, summary.inputs, knobs), summary);
}
