/** The link to the end of a run. It is made of the summary alone, so that a stored one will do. */
import { deflateRawSync } from 'node:zlib';
import * as v from 'valibot';
import { releasedRevision } from '../labs/index';
import { changeBranch, createLog } from '../run/history/log';
import { buildModel } from '../scenario/build';
import { paramValue } from '../scenario/checking';
import { checkMoment, MOMENT_LIMITS, writeMoment, type Moment } from '../scenario/moment';
import { addressOf, shortMoment } from '../scenario/moment-link';
import { PACKED_CHARS, UNPACKED_BYTES } from '../scenario/pack';
import { ENGINE_REVISION, labRevision } from '../scenario/revision';
import { OWN_NAME } from './arguments';
import { labCalled } from './at-hand';
import type { Host } from './host';
import { PORT } from './options';
import { readInputs } from './plan';
import { splitName } from './subject';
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

function refuse(reason: string): never {
  throw new UsageError(`This run cannot be a link: ${reason}`);
}

export function linkToEnd(host: Host, summary: unknown, base = `http://127.0.0.1:${PORT}/`): string {
  if (!/^https?:\/\/[^\s#]+$/i.test(base) || !URL.canParse(base))
    throw new UsageError(
      `base must be an address without #, such as https://example.org/faultline/, not "${base}".`,
    );
  if (!v.is(SUMMARY, summary)) throw new UsageError('linkTo needs the result of run, or one run of a sweep.');
  const moment = momentOf(host, summary);
  const checked = checkMoment(writeMoment(moment));
  if (!checked.ok) refuse(checked.problem);
  const bytes = Buffer.from(shortMoment(moment));
  const packed = deflateRawSync(bytes).toString('base64url');
  if (bytes.length > UNPACKED_BYTES || packed.length > PACKED_CHARS)
    refuse('its inputs are longer than the page reads.');
  return addressOf(base, moment.lab, packed);
}

function momentOf(host: Host, summary: v.InferOutput<typeof SUMMARY>): Moment {
  const { lab, seed, knobs, untilUs, events, traceHash } = summary;
  if (lab === OWN_NAME) refuse('a link names a lab, and holds no scenario of your own.');
  if (untilUs > MOMENT_LIMITS.us) refuse('it lasts over a day.');
  const found = labCalled(lab);
  // The page would refuse knobs that do not fit.
  buildModel(host.catalogue, found.scenario, knobs);
  return {
    lab: splitName(lab).id,
    scenario: null,
    engine: ENGINE_REVISION,
    revision: releasedRevision(found.scenario) ?? labRevision(found),
    knobs,
    seed,
    log: changeBranch(createLog(readInputs(host, found, summary.inputs)), { headUs: untilUs }),
    us: untilUs,
    events,
    hash: traceHash,
    selection: null,
    views: [],
    speed: found.scenario.pace,
  };
}
