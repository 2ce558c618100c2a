/** How a component in a challenge differs from a new one in the builder. */
import type { ParamValues } from '../../kernel/shared/params';
import type { ScenarioNode } from '../system/types';
import { toSelfHosted } from './cards';
import { NEWER } from './newer';
import { partOf, type Part } from './palette';

/**
 * By kind: the values that fit a new component for real rates. Challenges keep the defaults of the kinds, on which
 * their targets and the results of students rest.
 */
const REAL_SIZE: Readonly<Partial<Record<string, readonly string[]>>> = {
  cache: ['warmsAll'],
  'cache-level': ['warmsAll'],
  replica: ['shipEntries', 'applyTimeMs'],
  'quorum-node': ['writeTimeMs', 'zoneAware'],
};

const isRealSize = (kind: string, param: string): boolean => REAL_SIZE[kind]?.includes(param) === true;

/** Older drawings lack such a setting and newer ones have it, so a challenge takes either value. */
export const isEitherWay = (kind: string, param: string): boolean =>
  param in NEWER && !isRealSize(kind, param);

export function challengeParamsOf({ kind, params }: Part): ParamValues {
  return Object.fromEntries(Object.entries(params).filter(([param]) => !isRealSize(kind, param)));
}

/** A node that was added to a challenge: self-hosted, since trials can break it, and without the real-size values. */
export function toChallengeNode(node: ScenarioNode): ScenarioNode {
  const all = Object.entries(node.params ?? {});
  const kept = all.filter(
    ([param, value]) => !isRealSize(node.kind, param) || value !== partOf(node)?.params[param],
  );
  return toSelfHosted(kept.length < all.length ? { ...node, params: Object.fromEntries(kept) } : node);
}
