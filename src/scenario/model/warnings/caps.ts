/** Settings that can hold a large system back without any error, each with its warning. */
import type { ParamValues } from '../../../kernel/shared/params';

/** The settings of the node in question, and those of all sources of requests. @returns the end of a sentence */
type Cap = (own: ParamValues, sources: readonly ParamValues[]) => string | false;

const written = (count: number): string => Math.round(count).toLocaleString('en');

const countKeys = (sources: readonly ParamValues[]): number =>
  Math.max(0, ...sources.map(({ keys = 0, firstKey = 0 }) => Number(firstKey) + Number(keys)));

/** Above this share of what can be shipped or applied, the replicas catch up only slowly. */
const NEARLY_ALL = 0.8;

function describeWriteCap(verb: string, most: number, sources: readonly ParamValues[]): string | false {
  const writes = sources.reduce(
    (sum, { ratePerSec = 0, writeRatio = 0 }) => sum + Number(ratePerSec) * Number(writeRatio),
    0,
  );
  return (
    writes > NEARLY_ALL * most &&
    `${verb} at most ${written(most)} writes a second, and the clients send ${written(writes)}, so its replicas can fall behind`
  );
}

export const CAPS = {
  shipEntries: ({ shipEntries, shipEveryMs }, sources) =>
    describeWriteCap('replicates', (1000 * Number(shipEntries)) / Number(shipEveryMs), sources),
  applyTimeMs: (own, sources) =>
    'shipEntries' in own && describeWriteCap('applies', 1000 / Number(own.applyTimeMs), sources),
  keys: ({ scheme, keys }, sources) =>
    (scheme === 'range' || scheme === 'directory') &&
    countKeys(sources) > Number(keys) &&
    `knows only ${written(Number(keys))} keys, and the clients use ${written(countKeys(sources))}, so requests for the others fail`,
} satisfies Record<string, Cap>;

/** The warning for a key-value store that could spread the replicas of each key over more zones than it does. */
export function describeZoneBlindness(
  { zoneAware, replicas }: ParamValues,
  members: readonly { zone?: string }[],
): string | false {
  const zones = members.flatMap(({ zone }) => zone ?? []);
  const distinct = new Set(zones).size;
  return (
    zoneAware === false &&
    Number(replicas) > 1 &&
    members.length > Number(replicas) &&
    distinct > 1 &&
    distinct < zones.length &&
    'places its replicas without regard to zones, so one zone can hold most replicas of a key'
  );
}
