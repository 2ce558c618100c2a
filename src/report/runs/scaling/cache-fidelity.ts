/**
 * Says how far a copy distorts cache hits. With skewed keys, a copy cannot have the hottest keys of the full system,
 * each of which may get more requests than the whole copy. Hot keys are the first to be cached again, and the first to
 * be invalidated by failed writes. So the hits during a fault can differ even when those of the baselines agree.
 */
import { drawnLinks, isCall, reached } from '../../../builder/links';
import { pow } from '../../../kernel/index';
import type { Model } from '../../../kernel/model';
import { cardOf } from '../../../scenario/cards/cards';
import type { SimulationFactory } from '../simulation-factory';
import { chooseKeyDivisor, configuredRate, isCache, rateOf, sourcesOf } from './scale-down';

/** The share of all requests by which the hits of a copy may differ. */
export const MAX_HIT_ERROR = 0.03;
/** The times for which an entry may last until it is evicted, invalidated or expired, as far as a run can see. */
const LIFETIMES_SEC = [1 / 16, 1 / 4, 1, 4, 16, 64];

/** The hit ratio for Zipf keys whose entries last for a time in which `requests` arrive in all. */
export function estimateHitRatio(keys: number, skew: number, requests: number): number {
  const bands: { count: number; weight: number }[] = [];
  for (let rank = 1; rank <= keys;) {
    const count = Math.min(keys - rank + 1, Math.ceil(rank / 8));
    bands.push({ count, weight: pow(rank + (count - 1) / 2, -skew) });
    rank += count;
  }
  const total = bands.reduce((sum, { count, weight }) => sum + count * weight, 0);
  // Each miss of a key is followed by as many hits as the key gets requests in a lifetime.
  return bands.reduce((sum, { count, weight }) => {
    const hits = (requests * weight) / total;
    return sum + (((count * weight) / total) * hits) / (1 + hits);
  }, 0);
}

/** The largest difference, over all lifetimes, between the hit ratios of a copy and of the full system. */
export function estimateHitError(model: Model, factor: number): number {
  const divisor = chooseKeyDivisor(model, factor);
  const errors = LIFETIMES_SEC.map((sec) =>
    sourcesOf(model).reduce((sum, source) => {
      const [keys, skew, perSec] = [
        Number(source.params.keys),
        Number(source.params.keySkew),
        rateOf(source),
      ];
      const full = estimateHitRatio(keys, skew, perSec * sec);
      const copy = estimateHitRatio(Math.ceil(keys / divisor), skew, (perSec * sec) / factor);
      return sum + (Math.abs(full - copy) * perSec) / configuredRate(model);
    }, 0),
  );
  return Math.max(...errors);
}

/** Whether a component or zone is a cache or is shielded by one, so that hits decide the impact of its failure. */
export function dependsOnHits(
  { catalogue, plan: { scenario }, model }: SimulationFactory,
  part: string,
): boolean {
  const caches = model.nodes.filter(isCache).flatMap(({ id }) => cardOf(scenario, id)?.name ?? []);
  if (caches.length === 0) return false;
  const calls = drawnLinks(catalogue, scenario).filter(isCall);
  const readers = calls.filter(({ to, params }) => caches.includes(to) && params.includes('data'));
  const stores = calls.filter(
    ({ from, params }) => params.includes('data') && readers.some((reader) => reader.from === from),
  );
  return [...reached(calls, [...caches, ...stores.map(({ to }) => to)])].some((name) => {
    const card = cardOf(scenario, name);
    return (
      card !== undefined &&
      (card === cardOf(scenario, part) || card.members.some(({ zone }) => zone === part))
    );
  });
}
